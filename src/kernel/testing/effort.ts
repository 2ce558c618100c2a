/** Scales the size of tests: `npm run test:long` runs them in full, CI a part. */

/** Tells whether this is `npm run test:long`. */
export const isLong = process.env.FAULTLINE_LONG !== undefined;

/**
 * The sample size: `many` in the long tests, and a quarter of it otherwise. That doubles the standard error, so use it
 * in tests whose tolerance is a number of standard errors.
 */
export function samples(many: number): number {
  return isLong ? many : many / 4;
}
