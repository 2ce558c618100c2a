/** Computes the value axis: its ends, the numbers on it, and the text of these numbers. */
import { formatNumber, formatWithUnit, MANY_MS } from '../text/format';

/** An axis of values. */
export interface ValueScale {
  log: boolean;
  low: number;
  high: number;
  ticks: readonly number[];
}

/** The chart's settings for its axis, and the range of its lines. */
interface ValueExtent {
  log: boolean;
  /** The upper end of the axis when no value is higher; 0 for none. */
  top: number;
  min: number;
  max: number;
}

/** The axis shrinks when the values use less than this share of it. */
const SHRINK_THRESHOLD = 0.35;

/**
 * An axis that contains all values of the lines. The previous axis is kept while it fits, so that charts do not jump.
 */
export function valueScale(extent: ValueExtent, previous: ValueScale | null): ValueScale {
  return extent.log ? logScale(extent, previous) : linearScale(extent, previous);
}

function linearScale({ top, min, max }: ValueExtent, previous: ValueScale | null): ValueScale {
  const high = Math.max(0, max);
  if (top > 0 && high <= top && min >= 0) return { log: false, low: 0, high: top, ticks: [0, top / 2, top] };
  const low = Math.min(0, min);
  const fits =
    previous &&
    !previous.log &&
    previous.low <= low &&
    previous.high >= high &&
    !isDefaultScale(previous, top);
  if (fits && high - low > SHRINK_THRESHOLD * (previous.high - previous.low)) return previous;
  const step = roundStep((high - low) / 3);
  const [first, last] = [Math.floor(low / step), Math.max(1, Math.ceil(high / step))];
  const ticks: number[] = [];
  for (let i = first; i <= last; i++) ticks.push(Number((i * step).toPrecision(12)));
  return { log: false, low: first * step, high: Number((last * step).toPrecision(12)), ticks };
}

/** Tells whether an axis is the default axis of the chart. It is not kept when the values have left it. */
function isDefaultScale(scale: ValueScale, top: number): boolean {
  return scale.high === top;
}

/** The smallest number of the form 1, 2 or 5 times a power of ten that is not below a size. */
function roundStep(size: number): number {
  if (!(size > 0)) return 0.5;
  const power = 10 ** Math.floor(Math.log10(size));
  const digit = [1, 2, 5, 10].find((one) => one * power >= size * 0.999) ?? 10;
  return digit * power;
}

const LOG_STEPS = [1, 2, 5];
/** The minimum length of the axis, in steps. */
const MIN_LOG_STEPS = 2;
/** With more ticks than this, only powers of ten are labelled. */
const MAX_LOG_TICKS = 4;

/** A logarithmic axis. Its ends are 1, 2 or 5 times a power of ten. Three such steps are a decade. */
function logScale({ min, max }: ValueExtent, previous: ValueScale | null): ValueScale {
  if (!(max > 0)) return previous?.log ? previous : { log: true, low: 1, high: 100, ticks: [1, 10, 100] };
  let low = logStepBelow(Math.max(min, Number.MIN_VALUE));
  // The steps are symmetrical around 1: the step above a value is the inverse of the step below the inverse value.
  const high = -logStepBelow(1 / max);
  const neededSteps = Math.max(MIN_LOG_STEPS, high - low);
  if (previous?.log) {
    const [lowBefore, highBefore] = [logStepBelow(previous.low), logStepBelow(previous.high)];
    if (lowBefore <= low && highBefore >= high && highBefore - lowBefore - neededSteps <= 1) return previous;
  }
  low = high - neededSteps;
  const all: number[] = [];
  for (let i = low; i <= high; i++) all.push(logStepValue(i));
  const powersOfTen = all.filter((_, i) => (low + i) % 3 === 0);
  const ticks =
    all.length <= MAX_LOG_TICKS ? all : powersOfTen.length > 1 ? thinTicks(powersOfTen) : endsAndMiddle(all);
  return { log: true, low: logStepValue(low), high: logStepValue(high), ticks };
}

function thinTicks(values: readonly number[]): number[] {
  const every = Math.ceil(values.length / MAX_LOG_TICKS);
  return values.filter((_, i) => i % every === 0);
}

function endsAndMiddle(values: readonly number[]): number[] {
  return values.filter((_, i) => i === 0 || i === values.length - 1 || i === values.length >> 1);
}

function logStepValue(step: number): number {
  const decade = Math.floor(step / 3);
  return Number(((LOG_STEPS[step - 3 * decade] ?? 1) * 10 ** decade).toPrecision(12));
}

/** The last step that is not above a value, with a small tolerance for rounding. */
function logStepBelow(value: number): number {
  const decade = Math.floor(Math.log10(value) + 1e-9);
  const digits = value / 10 ** decade;
  return (
    3 * decade +
    Math.max(
      0,
      LOG_STEPS.findLastIndex((one) => one <= digits * (1 + 1e-9)),
    )
  );
}

/** A number on the axis, as short as possible. Large numbers of milliseconds are written as seconds. */
export function formatValueTick(value: number, unit: string): string {
  if (unit === '%') return `${formatNumber(value)} %`;
  if (unit === 'ms' && value >= 1000) return `${formatNumber(value / 1000)} s`;
  if (Math.abs(value) >= 1000 && Math.abs(value) < 1e6) return `${formatNumber(value / 1000)}k`;
  return formatNumber(Number(value.toPrecision(3)));
}

/** A value with at most three digits. */
export function formatReading(value: number | null, unit: string): string {
  if (value === null) return '–';
  if (unit === 'ms' && Math.abs(value) >= MANY_MS) return formatWithUnit(value, unit);
  const text = formatNumber(Math.abs(value) >= 100 ? Math.round(value) : Number(value.toPrecision(3)));
  return unit === '%' ? `${text} %` : text;
}

/** The position of a value on the axis, from 0 at the bottom to 1 at the top. */
export function axisFractionOf(scale: ValueScale, value: number): number {
  const at = scale.log ? Math.log10 : (x: number): number => x;
  return (at(value) - at(scale.low)) / (at(scale.high) - at(scale.low));
}
