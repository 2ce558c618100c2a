/** What follows from the popularity of keys, by arithmetic: the hit ratio of a warm cache, and uneven loads. */
import { exp, pow } from '../kernel/shared/maths';
import type { ParamValues } from '../kernel/shared/params';

/** Keys of about the same popularity: their number, and the share of requests for each. */
function bandsOf({ keys, keySkew, hotRatio }: ParamValues): { size: number; share: number }[] {
  const bands: { size: number; share: number }[] = [];
  for (let rank = 1; rank <= Number(keys); rank += Math.ceil(rank / 4)) {
    const size = Math.min(Math.ceil(rank / 4), Number(keys) - rank + 1);
    bands.push({ size, share: 1 / pow(rank + (size - 1) / 2, Number(keySkew)) });
  }
  const [all, hot] = [bands.reduce((sum, { size, share }) => sum + size * share, 0), Number(hotRatio)];
  return bands.map(({ size, share }, i) => ({
    size,
    share: ((1 - hot) * share) / all + (i === 0 ? hot : 0),
  }));
}

/** The share of the requests of a source that its busiest client sends. */
export const busiestShare = ({ clients, clientSkew }: ParamValues): number =>
  bandsOf({ keys: clients, keySkew: clientSkew, hotRatio: 0 })[0].share;

/**
 * The share of the messages of a source that the busiest member of a consumer group gets. Key k is in partition
 * k mod `partitions`, and partition p is read by member p mod `members`, so the first member has the hottest key.
 */
export function busiestMemberShare(clients: ParamValues, partitions: number, members: number): number {
  if (partitions === 0) return 1 / members;
  const ownKeysBelow = (key: number): number =>
    Math.floor(key / partitions) * Math.ceil(partitions / members) + Math.ceil((key % partitions) / members);
  let [first, sum] = [0, 0];
  for (const { size, share } of bandsOf(clients)) {
    sum += share * (ownKeysBelow(first + size) - ownKeysBelow(first));
    first += size;
  }
  return sum;
}

/**
 * The hit ratio of a settled LRU cache. A read brings a key in. It stays until it is written, its time is over, or so
 * many requests for other keys have passed that they fill the cache (Che's approximation).
 */
export function hitShare(clients: ParamValues, capacity: number, ttlMs: number): number {
  const bands = bandsOf(clients);
  const untilExpiry = Number(clients.ratePerSec) * (ttlMs > 0 ? ttlMs / 1000 : 3600);
  const sumOver = (untilEviction: number, weightOf: (share: number) => number): number =>
    bands.reduce((sum, { size, share }) => {
      const requestsPerHit = 1 / (1 - exp(-share * untilEviction)) + 1 / (share * untilExpiry);
      return sum + (size * weightOf(share) * (1 - Number(clients.writeRatio))) / requestsPerHit;
    }, 0);
  let [low, high] = [1, 1e12];
  while (high > 1.001 * low) {
    const middle = Math.sqrt(low * high);
    if (sumOver(middle, () => 1) > capacity) high = middle;
    else low = middle;
  }
  return sumOver(high, (share) => share);
}

/** The hit ratio of an LRU cache without writes or expiry: with the hottest keys, and settled. */
export function lruHitShares(clients: ParamValues, capacity: number): { warm: number; settled: number } {
  let [warm, room] = [0, capacity];
  for (const { size, share } of bandsOf(clients)) {
    warm += Math.min(size, room) * share;
    room -= Math.min(size, room);
  }
  return { warm, settled: hitShare({ ...clients, ratePerSec: 1, writeRatio: 0 }, capacity, Infinity) };
}
