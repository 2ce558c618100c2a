import type { Counted } from '../../scenario/lab/lesson';
import type { Variant, VariantFault, Variants } from '../../scenario/lab/variants';

export const bankOutage: VariantFault = {
  button: 'Let the whole bank fail',
  inputs: ['0s set bank.failureRatio 1'],
};

export const bankCalls: Counted = {
  says: 'calls that reach the bank',
  metric: 'bank*.requests.arrived',
  stat: 'count',
};

export const userErrors: Counted = {
  says: 'requests failed',
  metric: 'users.requests.{failed,rejected,timedOut,dropped}',
  stat: 'count',
};

export const retries: Variant = {
  id: 'retries',
  title: 'Sidecar retries',
  summary: 'Every sidecar retries a failed call on another instance.',
  knobs: { 'control.retry': true },
  when: { 'control.retry': true, 'control.retryBudget': false, 'control.breaker': false },
  code: ['judgeRetry'],
};

export const retryBudget: Variant = {
  id: 'retry-budget',
  title: 'Sidecar retry budget',
  summary: 'Each call earns its sidecar a fraction of a token, and a retry costs a whole one.',
  knobs: { ...retries.knobs, 'control.retryBudget': true },
  when: { ...retries.when, 'control.retryBudget': true },
  fault: bankOutage,
  figure: { ...bankCalls, isCost: true },
  code: ['spend', 'judgeRetry'],
};

export const variants: Variants = {
  title: 'Policy',
  list: [
    {
      id: 'plain-sidecars',
      title: 'Plain sidecars',
      summary: 'Sidecars balance and encrypt the calls, and pass every error back to the caller.',
      knobs: {},
      when: { 'control.retry': false, 'control.breaker': false },
      code: [],
    },
    retries,
    retryBudget,
    {
      id: 'circuit-breaking',
      title: 'Circuit breaking',
      summary:
        'Each sidecar has its own breaker, and stops calling a service when too many calls have failed.',
      knobs: { 'control.breaker': true },
      fault: bankOutage,
      figure: retryBudget.figure,
      code: ['onResult', 'tryAcquirePermission'],
    },
  ],
  figure: { ...userErrors, says: 'user requests failed' },
};
