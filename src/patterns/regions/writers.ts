/** Writes in all regions: which region takes a write, which write of a key stays, and when it may be acknowledged. */
import { includes, receive, type Copy, type Write } from '../consistency/index';

/** The only region that takes writes of a key. */
export function homeOf(key: number, regions: readonly string[]): string | undefined {
  return regions.at(key % regions.length);
}

/** A write with the time of the region's own clock, which may be wrong. `after` is what the region has seen. */
export function stamped(copy: Copy, site: string, clockUs: number, key: number, value: number): Write {
  const stamp = Math.max(clockUs, (copy.reach[site] ?? 0) + 1);
  return { $shared: true, key, value, site, stamp, after: copy.reach };
}

/**
 * Last writer wins: of two writes of a key, the one with the later timestamp stays.
 * @returns whether the write stays, and the write that lost to one which was made without knowing it
 * @shown merges a write of key {write.key} from {write.site}
 * @value write, before, winner, loser, get: {$.site} at {($.stamp / 1e6).toFixed(3)} s
 * @hides latest, reach
 */
// prettier-ignore
export function merge(
  copy: Copy, write: Write,
): { stays: boolean; dropped: Write | null } {
  // copy.reach: the writes that this region has seen already.
  if (includes(copy.reach, write))
    return { stays: false, dropped: null };

  const before = copy.latest.get(write.key);
  keepLaterTimestamp(copy, write);
  const stays = copy.latest.get(write.key) === write;
  if (before === undefined) return { stays, dropped: null };

  const winner = stays ? write : before;
  const loser = stays ? before : write;
  // The winner's region had seen the loser: an ordinary overwrite.
  if (includes(winner.after, loser)) return { stays, dropped: null };

  // A conflict. The loser's user is not told that the write is gone.
  return { stays, dropped: loser };
}

function keepLaterTimestamp(copy: Copy, write: Write): void {
  receive(copy, new Map(), [write], [], { appliesAtOnce: true, lastComerWins: false });
}

/**
 * Commit wait: the time of the region's clock from which no other clock shows less than the timestamp. This clock may
 * be ahead by the error, and another one behind by as much.
 */
export function safeAtUs({ stamp }: Write, clockErrorUs: number): number {
  return stamp + 2 * clockErrorUs;
}
