/**
 * Single waits, by the window of 100 ms in which they ended: those of requests, and those that a kind reports to the
 * observer. Histograms have windows of a second and mix all clients, which is too coarse for the story chart.
 */

/** How a wait ended. */
export const ENDED = { answered: 0, gaveUp: 1, failed: 2 } as const;
/** Added for a request that a lab may leave out, such as that of a thief. */
export const ASIDE = 4;

/** A wait is one number, so that a list of them is compact. Sorting it sorts by duration. */
const ENDINGS = 8;
const NODES = 8192;
/** The most waits of a window, and of a merged one. */
export const WAITS_KEPT = 64;
const MERGED_KEPT = 16;

export interface Wait {
  tookUs: number;
  node: number;
  ended: number;
  isAside: boolean;
}

/** Adds a wait to the list of the open window. In a full list the last place is for the longest of the rest. */
export function noteWait(waits: number[], node: number, tookUs: number, ended: number): void {
  const wait = (tookUs * NODES + node) * ENDINGS + ended;
  if (waits.length < WAITS_KEPT) waits.push(wait);
  else if (wait > waits[WAITS_KEPT - 1]) waits[WAITS_KEPT - 1] = wait;
}

export function readWait(wait: number): Wait {
  const ending = wait % ENDINGS;
  const rest = (wait - ending) / ENDINGS;
  return {
    tookUs: Math.floor(rest / NODES),
    node: rest % NODES,
    ended: ending % ASIDE,
    isAside: ending >= ASIDE,
  };
}

/** The waits of two windows, thinned evenly by rank. The longest stays. */
export function mergeWaits(a: readonly number[], b: readonly number[]): readonly number[] {
  const all = a.concat(b);
  if (all.length <= MERGED_KEPT) return all;
  all.sort((one, other) => one - other);
  return Array.from(
    { length: MERGED_KEPT },
    (_, i) => all[Math.round((i * (all.length - 1)) / (MERGED_KEPT - 1))],
  );
}
