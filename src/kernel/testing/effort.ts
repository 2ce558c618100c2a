/** The size of a test's sample. `npm run test:long` takes the full size, and every other command a part. */

/** Use it only for sizes. Whether a test runs at all is decided by its tier: see `docs/internals/testing.md`. */
export const isLong = process.env.FAULTLINE_LONG !== undefined;

/** No sample leaves out a lab that `FAULTLINE_LABS` names. */
const takesAll = isLong || process.env.FAULTLINE_LABS !== undefined;

/**
 * The sample size: `many` in the long tests, and a quarter of it otherwise. That doubles the standard error, so use it
 * in tests whose tolerance is a number of standard errors.
 */
export function samples(many: number): number {
  return isLong ? many : many / 4;
}

/**
 * Every nth item in CI, and all in the long tests or for named labs.
 * @param first the index to begin at. Checks differ in it, so that each lab is in the sample of some
 */
export function everyNth<T>(items: readonly T[], n: number, first = 0): T[] {
  return items.filter((_, index) => takesAll || index % n === first);
}

/** The same for labs, with a list of the labs that CI takes. */
export function isInSample(id: string, inCi: readonly string[]): boolean {
  return takesAll || inCi.includes(id);
}
