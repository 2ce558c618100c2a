/**
 * What a cache holds when a run begins in the middle of its working day. A large cache stores only its most popular
 * keys at the start. The others are a range of ranks, and each becomes an entry when it is first used.
 */
import type { Context } from '../../kernel/index';
import type { CacheKey } from '../../patterns/cache/index';
import { evenly } from '../toolkit/evenly';

type Warming = Pick<Context, 'nowUs'> & {
  readonly params: { startsWarm: boolean; capacity: number };
};

/** The largest cache that stores all its warm keys at the start. */
export const MOST_LISTED_KEYS = 20_000;
/** The entries that a larger cache stores at the start. */
const HOT_KEYS = 1_000;

/** Of so many keys in a row, the cache has the one at this place. */
type Share = { place: number; of: number };

export type WarmKey = { key: number; storedAtUs: number };

/** The warm keys that nothing has used yet: the ranks from `HOT_KEYS` up to `end`, without those in `taken`. */
export type Untouched = Share & { end: number; taken: Set<number>; ttlUs: number };

/** Ages are spread over the time to live, so the keys do not expire together. */
function warmKeyAt(rank: number, { place, of }: Share, ttlUs: number): WarmKey {
  return { key: rank * of + place, storedAtUs: ttlUs < Infinity ? -Math.floor(ttlUs * evenly(rank)) : 0 };
}

/** The keys to store at once, the most popular last, and the rest. A cache that starts later has none. */
export function warmKeys(
  { nowUs, params }: Warming,
  ttlUs: number,
  share: Share = { place: 0, of: 1 },
): { listed: WarmKey[]; untouched: Untouched | null } {
  const count = params.startsWarm && nowUs === 0 ? params.capacity : 0;
  const hasRest = count > MOST_LISTED_KEYS;
  const length = hasRest ? HOT_KEYS : count;
  return {
    listed: Array.from({ length }, (_, rank) => warmKeyAt(rank, share, ttlUs)).reverse(),
    untouched: hasRest ? { ...share, end: count, taken: new Set(), ttlUs } : null,
  };
}

export function countUntouched(untouched: Untouched | null): number {
  return untouched === null ? 0 : untouched.end - HOT_KEYS - untouched.taken.size;
}

/** Removes a key, so that the caller can store it as an entry. Null when it is not among them. */
export function takeUntouched(untouched: Untouched, key: CacheKey): WarmKey | null {
  const rank = (Number(key) - untouched.place) / untouched.of;
  if (!Number.isInteger(rank) || rank < HOT_KEYS || rank >= untouched.end || untouched.taken.has(rank))
    return null;
  untouched.taken.add(rank);
  return warmKeyAt(rank, untouched, untouched.ttlUs);
}

/**
 * Evicts the least popular untouched keys until at most `room` are left. No entry has been unused for longer.
 * @returns the last one that was evicted, or null
 */
export function fitUntouched(untouched: Untouched | null, room: number): WarmKey | null {
  const surplus = countUntouched(untouched) - Math.max(0, room);
  if (untouched === null || surplus <= 0) return null;
  const { taken } = untouched;
  if (surplus === 1) while (taken.delete(--untouched.end));
  else {
    // A smaller capacity can evict millions, so this visits only the ranks that are taken.
    untouched.end -= surplus;
    for (const rank of [...taken].sort((a, b) => b - a)) {
      if (rank < untouched.end) break;
      taken.delete(rank);
      untouched.end--;
    }
  }
  return warmKeyAt(untouched.end, untouched, untouched.ttlUs);
}
