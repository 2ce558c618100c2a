/** The places of all parts of the chart, from top to bottom, in pixels. */

/** Heights of a chart. Squares stand between `top` and `bottom`, with the harm below `axis`. */
export interface Heights {
  /** Top of the fault bands. */
  band: number;
  top: number;
  axis: number;
  bottom: number;
  /** Foot of the last lane. */
  lanes: number;
  foot: number;
  /** Base line of the times. */
  times: number;
  all: number;
}

export const TALL: Heights = {
  band: 8,
  top: 24,
  axis: 81,
  bottom: 140,
  lanes: 219,
  foot: 223,
  times: 236,
  all: 240,
};

/** For windows below 800 px of height, and for phones. */
export const LOW: Heights = {
  band: 6,
  top: 20,
  axis: 61,
  bottom: 106,
  lanes: 166,
  foot: 170,
  times: 184,
  all: 188,
};

/** One row, without lanes. */
export const SLIM: Heights = {
  band: 0,
  top: 13,
  axis: 26,
  bottom: 40,
  lanes: 40,
  foot: 40,
  times: 51,
  all: 54,
};

/** The foot of a lane, and how high its line rises. @param count the lanes that share the room */
export function laneBox(
  index: number,
  count: number,
  { bottom, lanes }: Heights,
): { foot: number; rise: number } {
  const step = (lanes - bottom) / Math.max(1.5, count);
  return { foot: Math.round(bottom + (count === 1 ? 1.5 : index + 1) * step), rise: Math.round(step * 0.76) };
}

/** Squares are made for so many, so that they seldom change their size. */
const ROWS = [5, 8, 11];
/** Lower than this, with the gap to the next, nobody sees squares. */
const LEAST_UNIT = 4;
/** A single square of this height is seen at a glance. */
const CLEAR_UNIT = 7;

/** The two sides count alike while the harm needs squares of at most so many times the worth. */
const ALIKE = 5;

/** The scale of the squares. */
export interface Stack {
  /** Height of one square above and below the axis. A small harm has taller ones, so that it is seen. */
  unit: number;
  deep: number;
  /** What one square counts, above and below the axis. */
  up: number;
  down: number;
}

/**
 * Makes room for the highest columns.
 * @param most the largest values of a column
 * @param pitch width of a column
 * @param isOwn the harm is not the failed requests, and so has its own scale
 */
export function stackFor(
  most: Pick<Stack, 'up' | 'down'>,
  pitch: number,
  heights: Heights,
  isOwn: boolean,
): Stack {
  const room = heights.axis - heights.top - 1;
  const fitting = Math.floor(room / LEAST_UNIT);
  const [least, lower] = [roundUp(most.up / fitting), roundUp(most.down / fitting)];
  const up = !isOwn || lower <= ALIKE * least ? Math.max(least, lower) : least;
  const down = isOwn ? lower : up;
  const heightFor = (needed: number): number => {
    const rows = Math.min(fitting, ROWS.find((count) => count >= needed) ?? fitting);
    return Math.floor(Math.min(room / rows, Math.max(pitch, 8)));
  };
  const [above, below] = [squares(most.up, up), squares(most.down, down)];
  const unit = heightFor(Math.max(above, below));
  return { unit, deep: Math.min(heightFor(below), isOwn ? Infinity : Math.max(unit, CLEAR_UNIT)), up, down };
}

/** The number of squares for a value. Whatever is more than nothing has one. */
export function squares(value: number, each: number): number {
  return value > 0 ? Math.max(1, Math.round(value / each)) : 0;
}

/** The next of 1, 2, 5, 10, … */
function roundUp(value: number): number {
  if (value <= 1) return 1;
  const power = 10 ** Math.floor(Math.log10(value));
  return Number((power * ([1, 2, 5].find((one) => one * power >= value) ?? 10)).toPrecision(1));
}
