/** Decides whether a failed call is repeated, and when. */
import type { Status } from '../../kernel/network/message';
import { backoffUs, type BackoffSettings } from './backoff';
import {
  chargeFailure,
  earn,
  isOverHalfFull,
  spend,
  tokensIn,
  type BudgetSettings,
  type RetryBudget,
} from './budget';

export type RetrySettings = BackoffSettings &
  BudgetSettings & {
    /** The most attempts of a call, including the first. */
    maxAttempts: number;
    /**
     * Refused calls are repeated too, whether the callee refused them or the caller's own breaker, limit or throttle.
     */
    retriesRefused: boolean;
    /** Retries cost tokens of the budget. */
    budget: boolean;
    /** What earns tokens: requests as in Finagle, or successes as in gRPC. */
    budgetRule: 'requests' | 'successes';
  };

/** A call whose attempt has just ended. */
export type Attempt = {
  status: Status;
  /** Number of the attempt, from 1. */
  attempt: number;
  /** The wait before this attempt; 0 for none. */
  previousWaitUs: number;
  /** The time by which the whole call must end; Infinity for no limit. */
  deadlineUs: number;
};

/** The reason why there is no other attempt. */
export type NoRetry =
  | 'succeeded'
  | 'notRetryable'
  | 'maxAttemptsReached'
  | 'deadlineExceeded'
  | 'budgetExhausted';

/**
 * [RT3] … [RT5], [RT8] After an attempt: the wait until the next one, or why there is none. In a service mesh the sidecar does this, not the application.
 * @shown ended attempt {last.attempt} of a call
 * @value deadlineUs: {$ === Infinity ? 'no deadline' : +($ / 1e6).toFixed(3) + ' s'}
 */
// prettier-ignore
export function judgeRetry(
  settings: RetrySettings, budget: RetryBudget, last: Attempt,
  nowUs: number, random: () => number,
): number | NoRetry {
  const { status, attempt, previousWaitUs, deadlineUs } = last;
  // A degraded response, such as a fallback, is still a response.
  if (status === 'completed' || status === 'degraded')
    return 'succeeded';
  // Failures and timeouts are retryable; rejections only if set so.
  if (!isRetryable(status, settings)) return 'notRetryable';
  if (attempt >= settings.maxAttempts) return 'maxAttemptsReached';

  const waitUs = backoffUs(settings, attempt, previousWaitUs, random);
  if (nowUs + waitUs >= deadlineUs) return 'deadlineExceeded';

  // The budget keeps retries a small share of all calls.
  if (settings.budget && !budgetAllows(budget, settings))
    return 'budgetExhausted';
  return waitUs;
}

function budgetAllows(budget: RetryBudget, settings: RetrySettings): boolean {
  return settings.budgetRule === 'requests' ? spend(budget) : isOverHalfFull(budget, settings);
}

/** Tells whether the budget is too low for a retry. */
export function isExhausted(budget: RetryBudget, settings: RetrySettings): boolean {
  return settings.budgetRule === 'requests' ? tokensIn(budget) < 1 : !isOverHalfFull(budget, settings);
}

/** [RT7] A call begins. */
export function countCall(budget: RetryBudget, settings: RetrySettings): void {
  if (settings.budgetRule === 'requests') earn(budget, settings);
}

/** [RT15] An attempt has ended. Count it before `judgeRetry`. */
export function countAttempt(budget: RetryBudget, settings: RetrySettings, status: Status): void {
  if (settings.budgetRule === 'requests') return;
  if (status === 'completed' || status === 'degraded') earn(budget, settings);
  else if (isRetryable(status, settings)) chargeFailure(budget);
}

/** [RT3] A call that the caller has cancelled needs no other attempt. */
function isRetryable(status: Status, { retriesRefused }: RetrySettings): boolean {
  if (status === 'cancelled') return false;
  return status !== 'rejected' || retriesRefused;
}
