/** Formats numbers and times for the page. */

/**
 * A number with about three significant digits and at most four decimal places. Without a value, the text is a dash.
 */
export function formatNumber(value: number | string): string {
  if (typeof value === 'string') return value;
  if (!Number.isFinite(value)) return '–';
  const size = Math.abs(value);
  if (Number.isInteger(value) && size < 10_000) return String(value);
  if (size >= 999_950) return `${trim(value / 1_000_000, 2)}M`;
  if (size >= 9_999.5) return `${trim(value / 1000, 1)}k`;
  if (size >= 100) return value.toFixed(0);
  return trim(value, size >= 10 ? 1 : size >= 0.1 ? 2 : 4);
}

/** From this number on, milliseconds are written as seconds. */
export const MANY_MS = 9_999.5;

/** A value and its unit. */
export function formatWithUnit(value: number | string, unit: string): string {
  if (unit === 'ms' && Math.abs(Number(value)) >= MANY_MS) return `${trim(Number(value) / 1000, 1)} s`;
  return [formatNumber(value), unit].filter((part) => part !== '').join(' ');
}

/** A value that changes while it is read: no digits behind the point from 10 on. */
export function formatGlance(value: number | string, unit = ''): string {
  const rounded = typeof value === 'number' && Math.abs(value) >= 10 ? Math.round(value) : value;
  return formatWithUnit(rounded, unit);
}

function trim(value: number, digits: number): string {
  return String(Number(value.toFixed(digits)));
}

/** A time of the run, in seconds with three decimal places: `2.314 s`. */
export function formatMoment(us: number): string {
  return `${(us / 1_000_000).toFixed(3)} s`;
}

/** A time in seconds with one decimal place. */
export function formatSince(us: number): string {
  return `${(us / 1_000_000).toFixed(1)} s`;
}

/** A duration in the unit that gives the shortest text. */
export function formatSpan(us: number): string {
  const size = Math.abs(us);
  if (size < 999.5) return `${Math.round(us)} µs`;
  if (size < 999_950) return `${trim(us / 1_000, size < 10_000 ? 2 : 1)} ms`;
  return `${trim(us / 1_000_000, 2)} s`;
}

/** A speed as a factor: `0.05×` for slow motion, `4×` for fast. */
export function formatSpeed(speed: number): string {
  if (speed >= 1) return `${trim(speed, speed < 10 ? 1 : 0)}×`;
  return `${Number(speed.toPrecision(2))}×`;
}

/** A share of 0 … 1 in words: `42 %`. */
export function formatPercent(share: number, decimals = 0): string {
  return `${(100 * share).toFixed(decimals)} %`;
}

/** A part of a whole as a length in a style. */
export function cssPercent(part: number, whole = 1): string {
  return `${((100 * part) / whole).toFixed(3)}%`;
}

/** Words that begin with a verb, a preposition or a measure: no noun in them is what the number counts. */
const NOT_COUNTED = /^(avoids|believes|keeps|leads|in|of|on|per|to|m?s)\b|^\W/;

/**
 * The words after a number. After 1 their first plural becomes a singular: `1 restart`, `1 lost update`. A word that
 * ends in -ss, -is or -us is no plural.
 */
export function afterNumber(reading: string, words: string): string {
  if (reading !== '1' || NOT_COUNTED.test(words)) return words;
  return words.replace(/\b[a-z]{2,}[^siu\W]s\b/, (word) =>
    word.replace(/ies$/, 'y').replace(/(?<=ch|sh|ss)es$|s$/, ''),
  );
}

/** A whole number in at most five characters. */
export function formatCount(count: number): string {
  if (count < 10_000) return String(count);
  return count < 10_000_000 ? `${Math.floor(count / 1_000)}k` : `${Math.floor(count / 1_000_000)}M`;
}
