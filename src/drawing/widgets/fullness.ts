/** When a queue or a buffer is drawn as a warning. */

/** An overloaded queue hovers just below its limit, so its colour must not depend on the last free place. */
const NEARLY_FULL = 0.75;

export function isNearlyFull(level: number, limit: number | null): boolean {
  return limit !== null && limit > 0 && level >= NEARLY_FULL * limit;
}
