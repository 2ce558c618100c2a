/** Measures millions of operations per second after a warm-up, as the median of several segments. */

/**
 * Exponential delays with a mean of a million microseconds. They are drawn in advance, so that the generator is not
 * measured.
 */
export const increments = Float64Array.from({ length: 32_768 }, (_, i) => {
  const u = ((i * 2654435761) % 4294967296) / 4294967296;
  return Math.round(-Math.log(1 - u) * 1e6);
});

const SEGMENTS = 5;

/** The share of its work that a case does. The test of the cases lowers it. */
export const size = { share: 1 };

/** How many of these a case takes. */
export function sized(whole: number): number {
  return Math.ceil(whole * size.share);
}

/** @throws Error when a case has not done the work whose time it measures */
export function check(isRight: boolean, otherwise: string): void {
  if (!isRight) throw new Error(otherwise);
}

/**
 * Calls `operation` this many times per segment. @returns millions of calls per second, the median of five segments
 */
export function perSecond(times: number, operation: (index: number) => void): number {
  const count = sized(times);
  return rateOf(() => {
    for (let i = 0; i < count; i++) operation(i);
    return count;
  });
}

/**
 * Runs `segment` several times. It returns its number of operations. @param clockMs the clock for the measurement
 * @returns millions per second, the median
 */
export function rateOf(segment: () => number, clockMs = (): number => performance.now()): number {
  const rates: number[] = [];
  // The first segment warms up.
  for (let i = 0; i <= sized(SEGMENTS); i++) {
    const startedMs = clockMs();
    const done = segment();
    if (i > 0) rates.push(done / (clockMs() - startedMs) / 1e3);
  }
  return median(rates);
}

/** The middle value, or the upper one of two. */
export function median(values: readonly number[]): number {
  return [...values].sort((a, b) => a - b)[values.length >> 1];
}
