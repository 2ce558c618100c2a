import type { FixLesson } from '../../scenario/lesson';

export const lesson: FixLesson = {
  opening: { 'users.ratePerSec': 12 },
  invitation: {
    is: 'A request goes from web to orders, pay and bank. A sidecar proxy makes each call.',
    try: 'Let one bank server fail.',
  },
  break: {
    button: 'Let one bank server fail',
    inputs: ['0s set bank1.failureRatio 1'],
    words: {
      trouble: 'bank1 fails',
      during:
        '{bank1} fails every call, and each error goes all the way back to {users}. Failed so far: {#total request|requests}.',
      outcome:
        'Every third call goes to {bank1}, and nobody retries on another server. {#total requests} failed.',
    },
  },
  impact: {
    says: 'requests failed',
    metric: 'users.requests.{failed,rejected,timedOut,dropped}',
    stat: 'count',
  },
  cure: {
    button: 'Let the sidecars retry',
    knobs: { 'control.retry': true },
    setting: 'retries',
    words: {
      now: 'with them',
      during:
        'Now all sidecars retry, and no code has changed. Failed: {#total.before without retries}, {#total with them}.',
      outcome:
        'When {bank1} fails, a sidecar retries on another server. Failed: {#total.before without retries}, {#total with them}.',
    },
  },
  price: {
    button: 'Let the whole bank fail',
    inputs: ['0s set bank.failureRatio 1'],
    figure: { says: 'calls that reach the bank', metric: 'bank*.requests.arrived', stat: 'count' },
    words: {
      trouble: 'all banks fail',
      during:
        'Now the whole bank fails, and each of three hops makes three attempts. Calls to it: {#total.before without retries}, {#total with them}.',
      outcome:
        'Trade-off: retries multiply, up to 3 × 3 × 3 times. Calls to the bank: {#total.before without retries}, {#total with them}.',
    },
  },
};
