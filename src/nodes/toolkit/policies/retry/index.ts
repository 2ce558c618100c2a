/** Retries a failed call after a backoff, within the maximum of attempts, the deadline and the retry budget. */
import { PASS, type PolicyContext } from '../../../../kernel/index';
import { defineDisplayedPolicy } from '../policy-display';
import {
  countAttempt,
  countCall,
  createBudget,
  fitBudget,
  judgeRetry,
  tokensIn,
  type RetryBudget,
  type RetrySettings,
} from '../../../../patterns/retrying/index';
import { retryParams, retrySettings } from './params';

type RetryContext = PolicyContext<typeof retryParams>;

/** State of the policy in the caller. */
export type RetryPolicyState = {
  settings: RetrySettings;
  budget: RetryBudget;
  /** Waits on which the next wait depends, in microseconds by call. */
  waits: Map<number, number>;
  retries: number;
  /** Number of retries for which the budget had no token. */
  unpaid: number;
};

/** The most stored waits. Some belong to calls that were given up. */
const WAITS_KEPT = 100_000;

export const policy = defineDisplayedPolicy({
  id: 'retry',
  title: 'Retry',
  params: retryParams,
  init: (ctx: RetryContext): RetryPolicyState => {
    const settings = retrySettings(ctx.params);
    return { settings, budget: createBudget(settings), waits: new Map(), retries: 0, unpaid: 0 };
  },
  before: (_ctx, state, { call, attempt }) => {
    if (attempt === 1) countCall(state.budget, state.settings);
    if (state.settings.backoff !== 'decorrelatedJitter') return PASS;
    const previousWaitUs = state.waits.get(call) ?? 0;
    state.waits.delete(call);
    return { do: 'pass', memo: previousWaitUs };
  },
  after: (ctx, state, attempt, status) => {
    const { settings, budget, waits } = state;
    const tried = {
      status,
      attempt: attempt.attempt,
      previousWaitUs: attempt.memo,
      deadlineUs: attempt.endsByUs,
    };
    countAttempt(budget, settings, status);
    const verdict = judgeRetry(settings, budget, tried, ctx.nowUs, () => ctx.uniform());
    if (typeof verdict === 'string') {
      if (verdict === 'budgetExhausted') state.unpaid++;
      return null;
    }
    state.retries++;
    if (settings.backoff === 'decorrelatedJitter') {
      if (waits.size >= WAITS_KEPT) waits.clear();
      waits.set(attempt.call, verdict);
    }
    return verdict;
  },
  onParams: (ctx, state) => {
    state.settings = retrySettings(ctx.params);
    fitBudget(state.budget, state.settings);
  },
  inspect: ({ budget, retries, unpaid }, params) => ({
    retries,
    ...(params.budget ? { tokens: tokensIn(budget), retriesNotPaid: unpaid } : {}),
  }),
});
