/** Backoff: the wait between a failed attempt and the next one. */
export type Backoff =
  | 'immediate'
  | 'fixed'
  | 'exponential'
  | 'fullJitter'
  | 'equalJitter'
  | 'decorrelatedJitter';

export type BackoffSettings = {
  backoff: Backoff;
  /** The first wait before jitter, in microseconds. */
  baseUs: number;
  /** Longest wait. */
  capUs: number;
};

/**
 * [RT2] The wait after a failed attempt. Jitter spreads the retries of clients that failed at the same time.
 * @shown computed the backoff after attempt {attempt}
 * @value round: {$ / 1000} ms
 * @value previousWaitUs: {$ === 0 ? 'none' : +($ / 1000).toFixed(2) + ' ms'}
 * @param attempt the number of the failed attempt, from 1
 * @param previousWaitUs the previous wait; 0 for none
 * @param random a number on [0, 1), only drawn when there is jitter
 * @see Marc Brooker, Exponential Backoff And Jitter, AWS Architecture Blog, 2015
 */
// prettier-ignore
export function backoffUs(
  settings: BackoffSettings, attempt: number,
  previousWaitUs: number, random: () => number,
): number {
  const { backoff, baseUs, capUs } = settings;
  if (backoff === 'immediate') return 0;
  if (backoff === 'fixed') return Math.round(Math.min(capUs, baseUs));
  if (backoff === 'decorrelatedJitter') {
    // Between the base and three times the previous wait.
    const upperUs = 3 * (previousWaitUs > 0 ? previousWaitUs : baseUs);
    const jitterUs = random() * Math.max(0, upperUs - baseUs);
    return Math.round(Math.min(capUs, baseUs + jitterUs));
  }

  // Exponential: the base at first, then doubling up to the cap.
  const waitUs = Math.min(capUs, baseUs * twoToThe(attempt - 1));
  if (backoff === 'exponential') return Math.round(waitUs);
  if (backoff === 'fullJitter') return Math.round(random() * waitUs);
  // Equal jitter: half of the wait is fixed, and half is random.
  const halfUs = waitUs / 2;
  return Math.round(halfUs + random() * halfUs);
}

/** After so many doublings every wait has reached its cap. */
const MAX_DOUBLINGS = 64;

function twoToThe(exponent: number): number {
  let power = 1;
  for (let i = 0; i < exponent && i < MAX_DOUBLINGS; i++) power *= 2;
  return power;
}
