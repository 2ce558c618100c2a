/**
 * Adaptive concurrency limits: the number of requests allowed in flight is derived from their latency.
 * Rules [CL1] … in `SPEC.md`.
 */

export type LimitSettings = {
  algorithm: 'aimd' | 'gradient';
  least: number;
  most: number;
  /** AIMD: a request that takes longer than this counts as slow. */
  slowAfterUs: number;
};

export type Limit = {
  /** The limit. It can have a fraction, which is kept between changes. */
  value: number;
  /** Gradient: number of samples since the window began, and their sum. */
  samples: number;
  sumUs: number;
  sinceUs: number;
  /** The highest number of requests at one time during the window. */
  most: number;
  /** Gradient: the usual duration of a request; 0 before the end of the first window. */
  usualUs: number;
};

/** AIMD: the limit is multiplied by this factor after a slow request. */
const DECREASE = 0.9;
/** Gradient: the length of a window, and the least number of samples. */
const WINDOW_US = 250_000;
const WINDOW_SAMPLES = 5;
/**
 * Gradient: after each window, the usual duration moves by this part towards the new mean. One value is for shorter
 * means, the other for longer ones.
 */
const FOLLOWS_DOWN = 0.2;
const FOLLOWS_UP = 0.002;

/** A new limit. It begins at its minimum and soon grows to the needed value. */
export function createLimit({ least }: LimitSettings, nowUs: number): Limit {
  return { value: least, samples: 0, sumUs: 0, sinceUs: nowUs, most: 0, usualUs: 0 };
}

/** Tells whether one more request is allowed. */
export function letsIn({ value }: Readonly<Limit>, inside: number): boolean {
  return inside < Math.floor(value);
}

/**
 * A request has ended.
 * @param insideUs its duration
 * @param inside the number of requests at that time, including this one
 * @param answered false when it got no answer, which is worse than slow
 */
export function learn(
  limit: Limit,
  settings: LimitSettings,
  nowUs: number,
  insideUs: number,
  inside: number,
  answered: boolean,
): void {
  if (settings.algorithm === 'gradient') learnGradient(limit, nowUs, insideUs, inside);
  else if (!answered || insideUs > settings.slowAfterUs) limit.value *= DECREASE;
  else if (inside * 2 >= limit.value) limit.value += 1 / limit.value;
  limit.value = within(limit.value, settings);
}

/** [CL1] Limits a value to the range of the settings. */
function within(value: number, { least, most }: LimitSettings): number {
  return Math.min(most, Math.max(least, value));
}

/** [CL4] Computes the limit from the durations of a window. */
function learnGradient(limit: Limit, nowUs: number, insideUs: number, inside: number): void {
  limit.samples++;
  limit.sumUs += insideUs;
  limit.most = Math.max(limit.most, inside);
  if (nowUs - limit.sinceUs < WINDOW_US || limit.samples < WINDOW_SAMPLES) return;
  const meanUs = limit.sumUs / limit.samples;
  // [CL5] The usual duration follows the mean of the window.
  if (limit.usualUs === 0) limit.usualUs = meanUs;
  else limit.usualUs += (meanUs - limit.usualUs) * (meanUs < limit.usualUs ? FOLLOWS_DOWN : FOLLOWS_UP);
  const ratio = meanUs > 0 ? Math.max(0.5, limit.usualUs / meanUs) : 1;
  const next = limit.value * ratio + Math.sqrt(limit.value);
  // [CL2] The limit grows only when it was in use.
  if (next < limit.value || limit.most * 2 >= limit.value) limit.value = next;
  limit.samples = limit.sumUs = limit.most = 0;
  limit.sinceUs = nowUs;
}

/** Applies other settings. The learned value stays as far as they allow it. */
export function changeLimits(limit: Limit, settings: LimitSettings): void {
  limit.value = within(limit.value, settings);
}
