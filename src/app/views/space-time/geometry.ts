/** The coordinates of the space-time diagram. Time runs downwards, and each node has a vertical lifeline. Pure. */

/** The visible part of the diagram. */
export interface Viewport {
  /** The time at the upper edge of the drawing, below the names. */
  topUs: number;
  usPerPx: number;
  width: number;
  height: number;
  /** The x coordinate of each lifeline, by the index of the node in `Opened.nodes`; NaN for hidden nodes. */
  xs: Float64Array;
  /** The width of the column of one lifeline. */
  laneWidth: number;
}

/** The height of the names above the drawing, and the width of the times beside it. */
export const HEADER_PX = 34;
export const GUTTER_PX = 62;
/** The minimum width of a column. If there is less space, the diagram can be moved sideways. */
const LANE_MIN_PX = 48;
/** While the diagram follows the run, the current time is at this share of its height. */
const PLAYHEAD_SHARE = 0.86;
const US_PER_PX_MIN = 0.5;
const US_PER_PX_MAX = 200_000;
const EDGE_PX = 12;

export function timeToY(viewport: Viewport, us: number): number {
  return HEADER_PX + (us - viewport.topUs) / viewport.usPerPx;
}

export function yToTime(viewport: Viewport, y: number): number {
  return viewport.topUs + (y - HEADER_PX) * viewport.usPerPx;
}

/** The visible time range. */
export function visibleRange(viewport: Viewport): { fromUs: number; toUs: number } {
  return { fromUs: viewport.topUs, toUs: yToTime(viewport, viewport.height) };
}

export function clampZoom(usPerPx: number): number {
  return Math.min(US_PER_PX_MAX, Math.max(US_PER_PX_MIN, usPerPx));
}

/** The time at the upper edge that keeps the current time visible, with as little scrolling as possible. */
export function followingTopUs(topUs: number, nowUs: number, usPerPx: number, height: number): number {
  const span = (height - HEADER_PX) * usPerPx;
  const minTopUs = -EDGE_PX * usPerPx;
  if (nowUs > topUs + span * PLAYHEAD_SHARE) return Math.max(minTopUs, nowUs - span * PLAYHEAD_SHARE);
  return nowUs < topUs + span * 0.04 ? Math.max(minTopUs, nowUs - span / 2) : Math.max(minTopUs, topUs);
}

/** The time at the upper edge after a zoom that keeps the time at `y` in its position. */
export function zoomedTopUs(viewport: Viewport, y: number, usPerPx: number): number {
  return yToTime(viewport, y) - (y - HEADER_PX) * usPerPx;
}

/** Limits the time at the upper edge, so that the diagram is never empty. */
export function clampTopUs(topUs: number, usPerPx: number, height: number, nowUs: number): number {
  const span = (height - HEADER_PX) * usPerPx;
  const minTopUs = -EDGE_PX * usPerPx;
  return Math.max(minTopUs, Math.min(topUs, Math.max(minTopUs, nowUs - span * 0.1)));
}

/** The maximum distance by which the columns can be moved to the left. */
export function maxPanX(lanes: number, width: number): number {
  return Math.max(0, lanes * LANE_MIN_PX - (width - GUTTER_PX - EDGE_PX));
}

/**
 * The x coordinates of the lifelines. The columns fill the width, or have the minimum width and are moved by `panX`.
 */
export function lanesOf(
  nodes: number,
  shown: readonly number[],
  width: number,
  panX: number,
): Pick<Viewport, 'xs' | 'laneWidth'> {
  const availablePx = width - GUTTER_PX - EDGE_PX;
  const lane = Math.max(LANE_MIN_PX, availablePx / Math.max(1, shown.length));
  const pan = Math.min(panX, maxPanX(shown.length, width));
  const xs = new Float64Array(nodes).fill(NaN);
  for (const [i, node] of shown.entries()) xs[node] = GUTTER_PX + (i + 0.5) * lane - pan;
  return { xs, laneWidth: lane };
}

/** The free space above and below a time range that is scrolled into view, as a share of the height. */
const FIT_MARGIN = 0.12;

/**
 * The position and zoom with which all given times are visible together; null when they are visible already. It never
 * zooms in.
 */
export function fitTimes(
  times: readonly number[],
  { topUs, usPerPx, height }: Pick<Viewport, 'topUs' | 'usPerPx' | 'height'>,
): Pick<Viewport, 'topUs' | 'usPerPx'> | null {
  const [first, last] = [Math.min(...times), Math.max(...times)];
  const availablePx = height - HEADER_PX;
  if (first >= topUs && last <= topUs + availablePx * usPerPx) return null;
  const zoomedUsPerPx = clampZoom(Math.max(usPerPx, (last - first) / (availablePx * (1 - 2 * FIT_MARGIN))));
  const middle = (first + last) / 2;
  return {
    usPerPx: zoomedUsPerPx,
    topUs: Math.max(-EDGE_PX * zoomedUsPerPx, middle - (availablePx * zoomedUsPerPx) / 2),
  };
}

const TICK_STEPS = [1, 2, 5] as const;
const MIN_TICK_GAP_PX = 56;

/** The times of the horizontal lines: round times with a minimum distance. */
export function ticksOf(viewport: Viewport): { stepUs: number; times: number[] } {
  const minStepUs = viewport.usPerPx * MIN_TICK_GAP_PX;
  let stepUs = 1;
  for (let power = 1; stepUs < minStepUs; power *= 10) {
    stepUs = power * (TICK_STEPS.find((step) => step * power >= minStepUs) ?? 10);
  }
  const { fromUs, toUs } = visibleRange(viewport);
  const times: number[] = [];
  for (let us = Math.max(0, Math.ceil(fromUs / stepUs) * stepUs); us <= toUs; us += stepUs) times.push(us);
  return { stepUs, times };
}

/** The text of a time on the scale, as precise as its step requires. */
export function formatTick(us: number, stepUs: number): string {
  const digits =
    stepUs >= 1e6 ? 0 : stepUs >= 1e5 ? 1 : stepUs >= 1e4 ? 2 : stepUs >= 1e3 ? 3 : stepUs >= 100 ? 4 : 6;
  return `${(us / 1e6).toFixed(digits)} s`;
}

/** The distance of a point from a line segment, and the position of the nearest point on this segment. */
export function distanceToSegment(
  x: number,
  y: number,
  x0: number,
  y0: number,
  x1: number,
  y1: number,
): { distance: number; along: number } {
  const [dx, dy] = [x1 - x0, y1 - y0];
  const length = dx * dx + dy * dy;
  const along = length === 0 ? 0 : Math.min(1, Math.max(0, ((x - x0) * dx + (y - y0) * dy) / length));
  return { distance: Math.hypot(x - x0 - along * dx, y - y0 - along * dy), along };
}

/** Removes the parts of a line above and below the drawing, so that long lines are as fast to draw as short ones. */
export function clipLine(
  viewport: Viewport,
  x0: number,
  y0: number,
  x1: number,
  y1: number,
): [number, number, number, number] | null {
  const [low, high] = [-40, viewport.height + 40];
  if ((y0 < low && y1 < low) || (y0 > high && y1 > high)) return null;
  const at = (y: number): number => x0 + ((x1 - x0) * (y - y0)) / (y1 - y0);
  let [ax, ay, bx, by] = [x0, y0, x1, y1];
  if (ay < low) [ax, ay] = [at(low), low];
  if (by > high) [bx, by] = [at(high), high];
  return [ax, ay, bx, by];
}
