/**
 * The fate of the requests that begin at a node, by the window in which they were asked. The counters of a window
 * tell what ended in it; a loss ends a timeout after the fault that caused it.
 */
import type { FastWindow, Metrics } from './metrics';
import { firstWindowAfter } from './readings';

/**
 * Four numbers for each window of `Metrics.fast` and for the open one after them: asked, answered, given up, and
 * the fallbacks among the answers. It ends at the last window in which something was asked, or later.
 */
export type AskedCounts = Uint32Array;

const STRIDE = 4;
const ASKED = 0;
const ANSWERED = 1;
const GIVEN_UP = 2;
const FALLBACKS = 3;
/** Room is made for so many windows at a time. */
const WINDOWS_ADDED = 64;

/** Requests that were asked in one stretch of time. Those that are neither answered nor given up are undecided. */
export interface AskedSums {
  asked: number;
  answered: number;
  givenUp: number;
}

/** A request begins at a node. */
export function countAsked(m: Metrics, node: number): void {
  const at = m.fast.length * STRIDE;
  let counts = m.asked[node];
  if (counts === null || at >= counts.length) m.asked[node] = counts = withRoom(counts, m.fast.length);
  counts[at + ASKED]++;
}

function withRoom(counts: AskedCounts | null, windows: number): AskedCounts {
  const larger = new Uint32Array((windows + WINDOWS_ADDED) * STRIDE);
  if (counts !== null) larger.set(counts);
  return larger;
}

/** A request that was asked then has its answer, or will not get one any more. */
export function countDecided(
  m: Metrics,
  node: number,
  askedAtUs: number,
  answered: boolean,
  isFallback = false,
): void {
  const counts = m.asked[node];
  if (counts === null) return;
  // Most requests end in the window in which they were asked, which needs no search.
  const window = askedAtUs >= m.fromUs ? m.fast.length : firstWindowAfter(m.fast, askedAtUs);
  counts[window * STRIDE + (answered ? ANSWERED : GIVEN_UP)]++;
  if (isFallback) counts[window * STRIDE + FALLBACKS]++;
}

/** Nobody waits any more for what a node has asked. */
export function giveUpAll(m: Metrics, node: number): void {
  const counts = m.asked[node];
  if (counts === null) return;
  for (let i = 0; i < counts.length; i += STRIDE)
    counts[i + GIVEN_UP] = counts[i + ASKED] - counts[i + ANSWERED];
}

/** The counts for the windows `to`, which were merged from `from`. */
export function mergeAsked(
  counts: AskedCounts,
  from: readonly FastWindow[],
  to: readonly FastWindow[],
): AskedCounts {
  const merged = new Uint32Array((to.length + WINDOWS_ADDED) * STRIDE);
  const last = Math.min(from.length, counts.length / STRIDE);
  for (let i = 0, into = 0; i < last; i++) {
    while (to[into].toUs < from[i].toUs) into++;
    for (let k = 0; k < STRIDE; k++) merged[into * STRIDE + k] += counts[i * STRIDE + k];
  }
  return merged;
}

/**
 * The fate of the requests that were asked between two times, in whole windows: those that begin there. So what lies
 * side by side adds up. A run that keeps no past counts all in the open window.
 * @param node index of one node; all nodes without it
 */
export function askedBetween(m: Metrics, fromUs: number, toUs: number, node?: number): AskedSums {
  const sums = { asked: 0, answered: 0, givenUp: 0 };
  const first = firstWindowFrom(m, fromUs) * STRIDE;
  const end = firstWindowFrom(m, toUs) * STRIDE;
  for (const [index, counts] of m.asked.entries()) {
    if (counts === null || (node !== undefined && node !== index)) continue;
    for (let i = first; i < Math.min(end, counts.length); i += STRIDE) {
      sums.asked += counts[i + ASKED];
      sums.answered += counts[i + ANSWERED];
      sums.givenUp += counts[i + GIVEN_UP];
    }
  }
  return sums;
}

/** The answers of a fallback among those that `askedBetween` counts. @param nodes all when left out */
export function fallbacksBetween(
  m: Metrics,
  fromUs: number,
  toUs: number,
  nodes?: readonly number[],
): number {
  const [first, end] = [firstWindowFrom(m, fromUs) * STRIDE, firstWindowFrom(m, toUs) * STRIDE];
  let sum = 0;
  for (const counts of nodes?.map((node) => m.asked[node]) ?? m.asked)
    for (let i = first; counts && i < Math.min(end, counts.length); i += STRIDE) sum += counts[i + FALLBACKS];
  return sum;
}

/** The time by which the oldest undecided request of some nodes was asked; Infinity when there is none. */
export function undecidedSinceUs(m: Metrics, nodes: readonly number[]): number {
  let first = m.fast.length;
  for (const counts of nodes.map((node) => m.asked[node]))
    for (let i = 0; counts && i < Math.min(first * STRIDE, counts.length); i += STRIDE)
      if (counts[i + ASKED] > counts[i + ANSWERED] + counts[i + GIVEN_UP]) first = i / STRIDE;
  return first < m.fast.length ? m.fast[first].toUs : Infinity;
}

/** Place of the first window that begins at a time or later; the open one comes after the closed ones. */
function firstWindowFrom(m: Metrics, us: number): number {
  const at = firstWindowAfter(m.fast, us);
  const fromUs = at < m.fast.length ? m.fast[at].fromUs : m.fromUs;
  return fromUs < us ? at + 1 : at;
}
