import { choice, int, onOff, real, type ParamsOf } from '../../../../kernel/index';
import type { RetrySettings } from '../../../../patterns/retrying/index';
import { backoffParams, backoffSettings } from '../../params/backoff';

const budgeted = { param: 'budget', is: [true] };

export const retryParams = {
  attempts: int({
    title: 'Max attempts',
    help: 'Maximum number of attempts per call, including the first one.',
    unit: '',
    min: 1,
    max: 1000,
    default: 3,
    high: 'no caller waits for a thousand attempts.',
    logScale: true,
    advice: [
      { below: 2, says: 'With one attempt, nothing is retried.' },
      {
        above: 3,
        when: { param: 'budget', is: [false] },
        says: 'When all requests fail, every call causes this number of attempts. A retry budget would limit them.',
      },
    ],
  }),
  ...backoffParams,
  refused: onOff({
    title: 'Retry rejections',
    help: 'Also retries requests that were rejected by a full queue, a rate limit, a circuit breaker or throttling.',
    default: true,
  }),
  budget: onOff({
    title: 'Retry budget',
    help: 'Retries need tokens. When too many requests fail, the tokens run out.',
    default: false,
  }),
  budgetRule: choice({
    title: 'Budget rule',
    help: 'What earns tokens, and what costs them.',
    options: [
      {
        value: 'requests',
        title: 'share of requests',
        help: 'as in Finagle: requests earn tokens and a retry costs one, so some retries always go on',
      },
      {
        value: 'successes',
        title: 'gRPC throttling',
        help: 'successes earn tokens and a failure costs one; retries stop while at most half of the tokens are left',
      },
    ],
    default: 'requests',
    when: budgeted,
  }),
  budgetRatio: real({
    title: 'Budget ratio',
    help: 'Tokens that each request earns, and so the fraction of requests that can be retried. With gRPC throttling, tokens that each success earns (tokenRatio).',
    unit: '',
    min: 0,
    max: 10,
    default: 0.1,
    high: 'ten retries per request are not a useful limit.',
    when: budgeted,
    advice: [{ above: 0.5, says: 'Such a large budget does not prevent a retry storm.' }],
  }),
  budgetTokens: int({
    title: 'Max retry tokens',
    help: 'Maximum number of tokens that can be saved, and so the largest burst of retries. With gRPC throttling (maxTokens), the burst is half as large.',
    unit: '',
    min: 1,
    max: 1_000_000,
    default: 10,
    logScale: true,
    when: budgeted,
  }),
};

/** Converts the parameters to the settings of the pattern. */
export function retrySettings(params: ParamsOf<typeof retryParams>): RetrySettings {
  const { attempts, refused, budget, budgetRule, budgetRatio, budgetTokens } = params;
  const backoff = backoffSettings(params);
  return {
    ...backoff,
    maxAttempts: attempts,
    retriesRefused: refused,
    budget,
    budgetRule,
    budgetRatio,
    budgetTokens,
  };
}
