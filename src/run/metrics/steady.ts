/**
 * Change-point detection for rates and ratios. A long window is calm but lags, and a short one trembles. So a value is
 * read over the long window, unless its newest part differs by more than chance explains.
 */

/** Cards read their numbers over this time, so that a steady value is the same in both places. */
export const STEADY_US = 2_500_000;
const SHORTEST_US = 200_000;
/** In standard deviations. A silence counts from about five missing events. */
const SURE = 3.5;

type Period = { fromUs: number; toUs: number };

/** Anscombe's transform, after which a Poisson count has a deviation of one. */
function distance(count: number, expected: number): number {
  return 2 * Math.abs(Math.sqrt(Math.max(0, count) + 3 / 8) - Math.sqrt(Math.max(0, expected) + 3 / 8));
}

/**
 * The count and its base since the last change, up to the window `last`.
 * @param bases of a ratio, for each window. Without them the base is the time in microseconds.
 */
export function steadySums(
  windows: readonly Period[],
  last: number,
  counts: readonly number[],
  bases?: readonly number[],
): { count: number; base: number } {
  const sums: { count: number; base: number; us: number }[] = [];
  let all = { count: 0, base: 0, us: 0 };
  for (let i = last; i >= 0 && all.us < STEADY_US; i--) {
    const us = windows[i].toUs - windows[i].fromUs;
    all = { count: all.count + counts[i], base: all.base + (bases?.[i] ?? us), us: all.us + us };
    sums.push(all);
  }
  let [best, most] = [all, SURE];
  for (const part of sums) {
    const share = part.base / all.base;
    if (part.us < SHORTEST_US || !(share < 1)) continue;
    const expected = all.count * share;
    const ofRest = bases ? distance(part.base - part.count, part.base - expected) : 0;
    const deviation = Math.max(distance(part.count, expected), ofRest) / Math.sqrt(1 - share);
    if (deviation > most) [best, most] = [part, deviation];
  }
  return best;
}

/** Tells whether a line has a point at the end of a window. Steps begin at fixed times, so old points never move. */
export function endsStep(windows: readonly Period[], i: number, stepUs: number): boolean {
  const { fromUs, toUs } = windows[i];
  return i === windows.length - 1 || Math.floor(toUs / stepUs) > Math.floor(fromUs / stepUs);
}
