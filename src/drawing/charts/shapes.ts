/** Converts data to the points of step lines, bars and dots. */
import type { Range } from './time-axis';
import type { Point } from './chart';

const GAP = NaN;
/** The fraction of a window's width, and of a block's height, that is left as a gap. */
const SPACING = { bars: 0.14, blocks: 0.2 };

/** A step line: each value is held for its window, but not past `untilUs`. */
export function steps<W extends Range>(
  windows: readonly W[],
  read: (window: W) => number,
  untilUs = Infinity,
): Point[] {
  return windows.flatMap((window) => {
    const value = read(window);
    return [window.fromUs, Math.min(window.toUs, untilUs)].map((us) => ({ us, value }));
  });
}

/** @param blockHeight the height of one request, if each request is drawn as a separate block */
export function bars<W extends Range>(
  windows: readonly W[],
  read: (window: W) => { base: number; value: number },
  blockHeight?: number,
): Point[] {
  return windows.flatMap((window) => {
    const { base, value } = read(window);
    const margin = ((window.toUs - window.fromUs) * SPACING.bars) / 2;
    const box = (low: number, high: number): Point[] => [
      { us: window.fromUs + margin, base: low, value: high },
      { us: window.toUs - margin, base: low, value: high },
      { us: window.toUs, value: GAP },
    ];
    if (blockHeight === undefined) return value > base ? box(base, value) : [];
    return Array.from({ length: Math.round((value - base) / blockHeight) }, (_, i) =>
      box(base + i * blockHeight, base + (i + 1 - SPACING.blocks) * blockHeight),
    ).flat();
  });
}

/** Zero-length line segments, which round caps turn into dots. */
export function dots(points: readonly Point[]): Point[] {
  return points.flatMap((point) => [point, point, { us: point.us, value: GAP }]);
}

/** The same line without the points inside its level stretches. */
export function withoutLevelPoints(points: readonly Point[]): Point[] {
  return points.filter(({ value }, i) => value !== points[i - 1]?.value || value !== points[i + 1]?.value);
}

/** Converts a flat array of time, value, time, value, … to points. */
export function pointsFromPairs(flat: ArrayLike<number>, usPerUnit = 1, factor = 1): Point[] {
  return Array.from({ length: flat.length / 2 }, (_, i) => ({
    us: Math.round((flat[2 * i] ?? 0) * usPerUnit),
    value: (flat[2 * i + 1] ?? NaN) * factor,
  }));
}

/** The middle of each window that has a value, the newest first. */
export function anchorsOf<W extends Range>(windows: readonly W[], read: (window: W) => number): Point[] {
  return windows
    .map((window) => ({ us: (window.fromUs + window.toUs) / 2, value: read(window) }))
    .filter(({ value }) => !Number.isNaN(value))
    .reverse();
}

export function highest(points: readonly Point[]): number {
  return points.reduce((most, { value }) => (value > most ? value : most), 0);
}

/** The last value up to a time; NaN when there is none. */
export function valueAt(points: readonly Point[], us: number): number {
  return points.findLast((point) => point.us <= us)?.value ?? NaN;
}
