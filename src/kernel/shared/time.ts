/** Units and formatting of simulated time, which is a whole number of microseconds since the run's start. */
export const US_PER_MS = 1_000;
export const US_PER_S = 1_000_000;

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
