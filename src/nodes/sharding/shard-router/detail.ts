/** The detail view of a router: how it has found the shards of the last requests. */
import { kindName } from '../../../kernel/index';
import { keepsOrder } from '../../../patterns/sharding/index';
import type { Arrow } from '../../serving/details/arrows';
import { defineDetail, type Seen, type Watched } from '../../serving/details/contract';
import { NO_NUMBER } from '../../serving/details/notes';
import type { Slot, Slots } from '../../serving/details/slots';
import { counted } from '../../serving/phrases';
import { lastRouted, refusersOf, rowWord, type Routed } from '../routed';
import type { RouterState } from './state';

/** The widest report of the sample, or else all its requests. Their answers play no part, so two runs follow the same. */
function followed(seen: Watched): Routed[] {
  const all = lastRouted(seen);
  const scans = all.filter(({ type }) => type === 'scan').sort((a, b) => a.ends.size - b.ends.size);
  return scans.length > 0 ? scans.slice(-1) : all;
}

const shardsOf = (some: readonly Routed[]): string[] =>
  [...new Set(some.flatMap(({ ends }) => [...ends.keys()]))].sort();

function askedOf(seen: Watched, some: readonly Routed[]): Slot {
  const [word, keys, place] = [
    rowWord(seen),
    some.map(({ key }) => key),
    { id: 'asked', state: 'held' } as const,
  ];
  if (some[0].type === 'scan')
    return { ...place, title: 'report', note: [`scans a range of ${word}s`, 'range scan'] };
  return {
    ...place,
    title: `a sample of ${some.length}`,
    note: [`${word}s ${Math.min(...keys)} to ${Math.max(...keys)}`, counted(some.length, word)],
  };
}

function lookup(seen: Seen<RouterState>): Slots {
  const [{ map }, some] = [seen.state, followed(seen)];
  if (!map || some.length === 0)
    return { is: 'slots', slots: [{ id: 'asked', title: 'no recent request', state: 'absent' }], more: 0 };
  const [shards, refused] = [shardsOf(some), some.filter((one) => refusersOf(one).length > 0).length];
  const rule: Slot = keepsOrder(map)
    ? { id: 'rule', title: 'no hash', note: [`the ${map.scheme} decides`], state: 'off' }
    : { id: 'rule', title: 'hash', note: ['scatters the keys'], state: 'loading' };
  const found: Slot =
    some[0].type === 'scan' && !keepsOrder(map) && shards.length > 1
      ? { id: 'found', title: `to all ${shards.length} shards`, state: 'warns' }
      : {
          id: 'found',
          title: shards.length > 1 ? `to ${shards.length} shards` : `all to ${shards[0]}`,
          state: 'held',
        };
  const lost = some.filter(({ missed }) => missed.size > 0).length;
  const note =
    lost > 0
      ? [`${lost} of these ${some.length} did not arrive`, `${lost} lost`]
      : [`it rejects ${refused} of these ${some.length}`, `${refused} rejected`];
  const impact: Partial<Slot> | false = lost + refused > 0 && { state: 'stale', note };
  return { is: 'slots', slots: [askedOf(seen, some), rule, { ...found, ...impact }], more: 0, isChain: true };
}

function arrows(seen: Watched): Arrow[] {
  const some = followed(seen);
  return shardsOf(some).map((to): Arrow => {
    const own = some.filter(({ ends }) => ends.has(to));
    const refused = own.filter((one) => refusersOf(one).includes(to)).length;
    const [from, isScan] = [seen.node.id, own[0].type === 'scan'];
    const text = isScan ? 'report' : `${counted(own.length, rowWord(seen))}|${own.length}`;
    const fate = own.every(({ missed }) => missed.has(to)) ? 'lost' : undefined;
    if (refused > 0) return { from, to, text, look: 'wrong', fate, note: `${refused} rejected` };
    return { from, to, text, look: isScan && own[0].ends.size > 1 ? 'repeat' : 'asks', fate };
  });
}

export const detail = defineDetail<RouterState, unknown>({
  kind: kindName<RouterState>('shard-router'),
  head: () => ({ said: NO_NUMBER }),
  parts: { lookup },
  follows: (seen) =>
    followed(seen)
      .map(({ key }) => `${rowWord(seen)} ${key}`)
      .join(', '),
  arrows,
});
