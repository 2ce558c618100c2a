/**
 * Vector clocks: for each coordinator, the number of its versions that are covered. A coordinator that is not listed
 * has 0.
 */
export type Clock = Readonly<Record<string, number>>;

/** The clock that covers no version. */
export const NO_CLOCK: Clock = Object.freeze({});

/** The relation of one clock to another. */
export type Order = 'equal' | 'before' | 'after' | 'concurrent';

/** Compares two vector clocks, which shows Lamport's happened-before relation (Fidge 1988, Mattern 1989). */
export function compareClocks(a: Clock, b: Clock): Order {
  const [aCovers, bCovers] = [covers(a, b), covers(b, a)];
  if (aCovers) return bCovers ? 'equal' : 'after';
  return bCovers ? 'before' : 'concurrent';
}

function covers(a: Clock, b: Clock): boolean {
  return Object.entries(b).every(([node, count]) => countIn(a, node) >= count);
}

/** The number of versions of a coordinator that a clock covers. */
export function countIn(clock: Clock, node: string): number {
  return Object.hasOwn(clock, node) ? clock[node] : 0;
}

/** The smallest clock that covers all given clocks. */
export function mergeClocks(clocks: readonly Clock[]): Clock {
  const merged: Record<string, number> = {};
  for (const clock of clocks) {
    for (const [node, count] of Object.entries(clock)) merged[node] = Math.max(countIn(merged, node), count);
  }
  return merged;
}

/** A clock in the notation of papers: `[s1:2, s3:1]`. */
export function showClock(clock: Clock): string {
  const parts = Object.keys(clock).sort();
  return `[${parts.map((node) => `${node}:${clock[node]}`).join(', ')}]`;
}
