/** A small cache with all its places, in the order of eviction. */
import { US_PER_S, type Message, type ParamsOf } from '../../../kernel/index';
import { entriesOf, usesOf, type EvictionPolicy } from '../../../patterns/cache/index';
import { clientFields } from '../../serving/client-fields';
import type { Seen } from '../../serving/insides/contract';
import { keyWord, scanNumber, type Shelf, type Slot, type Slots } from '../../serving/insides/slots';
import { counted } from '../../serving/phrases';
import type { cacheParams } from './params';
import type { CacheNodeState } from './state';

type Cache = Seen<CacheNodeState, ParamsOf<typeof cacheParams>>;

export const SHELF_PLACES = 12;
const SHOWN = { out: 6, scansOut: 2, reads: 12 };
/** In real seconds: how long a hit is lit, and from when an entry counts as unused. */
const HIT_SEC = 0.3;
const UNUSED_SEC = 5;

/** The entry that a policy keeps longest. Random victims have no order. */
const SAFEST: Partial<Record<EvictionPolicy, string>> = {
  lru: 'just used',
  lfu: 'used most often',
  allTimeLfu: 'used most often',
  fifo: 'stored last',
  random: '',
  sampledLru: '',
};

type Read = { id: number; key: number; atUs: number; isHit: boolean };

/** The last lookups, the oldest first. A hit is answered in the event of its lookup. */
function readsOf({ node, recent }: Pick<Cache, 'node' | 'recent'>): Read[] {
  const reads: Read[] = [];
  for (const { kind, subject, node: index, event, atUs } of recent()) {
    if (kind === 'work' && index === node.index) {
      const message = (subject as { data: Message }).data;
      const { key = 0 } = clientFields(message);
      if (['get', 'read', 'readThrough'].includes(message.type))
        reads.push({ id: event, key, atUs, isHit: false });
    }
    const last = reads.at(-1);
    if (kind === 'send' && last?.id === event)
      last.isHit ||= ((subject as Message).body as { hit?: boolean } | null)?.hit === true;
  }
  return reads;
}

function captionOf(slots: readonly Slot[], out: readonly Slot[]): Slots['caption'] {
  const has = (all: readonly Slot[], state: Slot['state']): boolean =>
    all.some((slot) => slot.state === state);
  if (out.length === 0) return { words: ['All keys that were read have a place'] };
  if (!has(out, 'missed'))
    return { words: ['Scans evict only each other: the popular keys stay', 'Scans evict each other'] };
  if (has(slots, 'warns'))
    return {
      words: ['Idle keys keep their places, and wanted keys are evicted', 'Idle keys keep their places'],
      stress: 'hurts',
    };
  if (has(slots, 'dim'))
    return {
      words: ['Scans are read only once, but they push the popular keys out', 'Scans push popular keys out'],
      stress: 'hurts',
    };
  return { words: ['More keys are read than there are places'] };
}

/** @param slotOf the slot of a key that the cache holds */
export function shelfOf(seen: Cache, slotOf: (key: number) => Slot): Slots {
  const { state, params, nowUs, secondUs } = seen;
  const all = readsOf(seen);
  const slots = entriesOf(state.cache)
    .toReversed()
    .map(({ key: held }): Slot => {
      const key = Number(held);
      const [slot, last, uses] = [
        slotOf(key),
        all.findLast((one) => one.key === key),
        usesOf(state.cache, key),
      ];
      if (slot.state !== 'held') return slot;
      const idleUs = nowUs - (last?.atUs ?? seen.recent().at(0)?.atUs ?? nowUs);
      const counts = uses === null ? {} : { value: counted(uses, 'use') };
      if (last?.isHit && idleUs < HIT_SEC * secondUs)
        return { ...slot, ...counts, state: 'hit', note: ['hit'] };
      if (scanNumber(seen, key) > 0)
        return { ...slot, ...counts, state: 'dim', note: uses === null ? ['read once', 'once'] : [] };
      const note = [
        `idle for ${Math.floor(idleUs / US_PER_S)} s`,
        `idle ${Math.floor(idleUs / US_PER_S)} s`,
        'idle',
      ];
      return idleUs < UNUSED_SEC * secondUs
        ? { ...slot, ...counts }
        : { ...slot, ...counts, state: 'warns', note };
    });
  const gone = [...new Set(state.evicted.toReversed())].filter((key) => !state.cache.slotOf.has(key));
  // Popular keys stay in sight longer than those of scans.
  const out = gone
    .filter((key, i) => i < SHOWN.scansOut || scanNumber(seen, Number(key)) === 0)
    .slice(0, SHOWN.out)
    .toReversed()
    .map(Number)
    .map((key): Slot => ({
      id: key,
      title: keyWord(seen, key),
      state: scanNumber(seen, key) > 0 ? 'absent' : 'missed',
    }));
  const reads = all.slice(-SHOWN.reads).map(({ id, key, isHit }): Shelf['reads'][number] => {
    const miss = scanNumber(seen, key) > 0 ? 'dim' : 'wrong';
    return { id, text: keyWord(seen, key), look: isHit ? 'asks' : miss, isHit };
  });
  const safest = SAFEST[params.policy] ?? 'safest';
  const ends = [safest, safest === '' ? '' : 'next to go'] as const;
  const caption = captionOf(slots, out);
  return { is: 'slots', slots, more: 0, caption, shelf: { places: params.capacity, ends, out, reads } };
}
