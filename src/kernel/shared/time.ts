/** Units, parsing and formatting of simulated time, which is a whole number of microseconds since the run's start. */
export const US_PER_MS = 1_000;
export const US_PER_S = 1_000_000;

const UNITS: readonly [name: RegExp, us: number][] = [
  [/^[uµμ]s(ecs?)?$|^microseconds?$/, 1],
  [/^ms(ecs?)?$|^milliseconds?$/, US_PER_MS],
  [/^s(ecs?|econds?)?$/, US_PER_S],
  [/^m(ins?|inutes?)?$/, 60 * US_PER_S],
  [/^h(rs?|ours?)?$/, 3_600 * US_PER_S],
];
/** A number with its unit. A comma before three digits could group thousands, so it is no decimal sign. */
const PART = /(\d*\.\d+|\d+,(?!\d{3}\D)\d+|\d+)\s*([a-zµμ]+)\s*/gy;

/**
 * Reads a duration such as `250us`, `80 ms`, `1.5s`, `10sec` or `1m30s`, with an optional sign.
 * @returns microseconds, rounded to an integer, or null when the text is not a duration or too long to count.
 */
export function parseDurationUs(text: string): number | null {
  const typed = text.trim().toLowerCase();
  const unsigned = typed.replace(/^[+-]/, '');
  const parts = [...unsigned.matchAll(PART)];
  if (unsigned === '' || parts.map(([part]) => part).join('') !== unsigned) return null;
  let sum = 0;
  for (const [, number, unit] of parts)
    sum += Number(number.replace(',', '.')) * (UNITS.find(([name]) => name.test(unit))?.[1] ?? NaN);
  const us = Math.round(typed.startsWith('-') ? -sum : sum);
  return Number.isSafeInteger(us) ? us : null;
}

/** Writes a duration in the largest unit that keeps it short: `250 µs`, `80 ms`, `1.5 s`. */
export function formatDuration(us: number): string {
  const size = Math.abs(us);
  const trim = (value: number, digits: number): string => String(Number(value.toFixed(digits)));
  if (size < US_PER_MS) return `${trim(us, 0)} µs`;
  if (size < US_PER_S - 50) return `${trim(us / US_PER_MS, size < 10 * US_PER_MS ? 2 : 1)} ms`;
  return `${trim(us / US_PER_S, 3)} s`;
}

/**
 * Returns the same whole number. One that is read from a `Float64Array` is a float to the JavaScript engine, and so is
 * every time computed from it: each field that holds one then needs an allocation of its own. A small integer does not.
 */
export function asSmallInteger(whole: number): number {
  return (whole | 0) === whole ? whole | 0 : whole;
}
