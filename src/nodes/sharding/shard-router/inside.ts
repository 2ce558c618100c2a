/** The inside of a router: how it has found the shard of one key. */
import { kindName } from '../../../kernel/index';
import { keepsOrder } from '../../../patterns/sharding/index';
import { defineInside, type Seen } from '../../serving/insides/contract';
import { NO_NUMBER } from '../../serving/insides/notes';
import type { Slot, Slots } from '../../serving/insides/slots';
import { listed } from '../../serving/phrases';
import { lastRouted, refusersOf, rowWord, type Routed } from '../routed';
import type { RouterState } from './state';

const weightOf = (one: Routed): number => one.ends.size + (refusersOf(one).length > 0 ? 100 : 0);

/** The newest request of the sample that was refused, or else that has asked the most shards. */
function lookup(seen: Seen<RouterState>): Slots {
  const [{ map }, word] = [seen.state, rowWord(seen)];
  const one = lastRouted(seen)
    .sort((a, b) => weightOf(a) - weightOf(b))
    .at(-1);
  if (!map || !one)
    return { is: 'slots', slots: [{ id: 'asked', title: 'no request yet', state: 'absent' }], more: 0 };
  const [isScan, shards] = [one.type === 'scan', [...one.ends.keys()].sort()];
  const asked: Slot = isScan
    ? {
        id: 'asked',
        title: 'report',
        note: [`reads neighbouring ${word}s`, 'reads neighbours'],
        state: 'held',
      }
    : { id: 'asked', title: `${word} ${one.key}`, state: 'held' };
  const rule: Slot = keepsOrder(map)
    ? { id: 'rule', title: 'no hash', note: [`the ${map.scheme} decides`], state: 'off' }
    : { id: 'rule', title: 'hash', note: ['scatters neighbours'], state: 'loading' };
  const found: Slot =
    isScan && !keepsOrder(map) && shards.length > 1
      ? { id: 'found', title: `asks all ${shards.length} shards`, state: 'warns' }
      : { id: 'found', title: `goes to ${listed(shards)}`, state: 'held' };
  const refused: Partial<Slot> | false = refusersOf(one).length > 0 && {
    state: 'stale',
    note: ['its client gets an error', 'refused'],
  };
  return { is: 'slots', slots: [asked, rule, { ...found, ...refused }], more: 0 };
}

export const inside = defineInside<RouterState, unknown>({
  kind: kindName<RouterState>('shard-router'),
  head: () => ({ said: NO_NUMBER }),
  parts: { lookup },
});
