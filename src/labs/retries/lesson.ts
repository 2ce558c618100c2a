import type { FixLesson } from '../../scenario/lesson';

const FAILED = 'clients.requests.{failed,rejected,timedOut,dropped}';

export const lesson: FixLesson = {
  opening: {
    'clients.retryBackoff': 'immediate',
    'clients.retryBudget': false,
    'api.queueCapacity': 10000,
    // The updaters are not in the first picture. Their conflicts would set the response time.
    'updaters.updaters': 1,
  },
  invitation: {
    is: 'Clients send api thirty requests a second. They try each one up to three times, with no retry budget.',
    try: 'Stall api for two seconds. Will it recover?',
  },
  figures: {
    tries: { says: 'tries', metric: 'api.requests.arrived', stat: 'count' },
  },
  break: {
    button: 'Stall the API for 2 s',
    inputs: ['0s..2s slow api 1000'],
    words: {
      trouble: 'api stalls',
      during:
        '{api} stalls for 2 s, and {clients} try again after each timeout. So far: {#tries try|tries} at {api}, {#total request|requests} failed.',
      outcome:
        '{api} is well again, but the retries keep it down. It answers callers who have gone: {#total requests} failed.',
    },
  },
  impact: {
    says: 'requests failed in the last second',
    metric: FAILED,
    stat: 'count',
    fromSec: 6.5,
    toSec: 7.5,
  },
  cure: {
    button: 'Give retries a budget',
    setting: 'a budget',
    recovery: 'failed in the last second',
    knobs: { 'clients.retryBudget': true },
    words: {
      during:
        'Same stall, but each retry costs a token. Requests failed: {#total.before without a budget}, {#total with it}.',
      outcome:
        '{api} has caught up: retries stopped until new tokens came. Failed in the last second: {#figure.before without a budget}, {#figure with it}.',
    },
  },
  price: {
    button: 'What does it cost?',
    inputs: ['0s set api.failureRatio 0.3'],
    figure: { says: 'requests failed', metric: FAILED, stat: 'count' },
    words: {
      trouble: 'three tries in ten fail',
      during:
        'Now {api} only fails three tries in ten. Requests failed so far: {#total.before without a budget}, {#total with it}.',
      outcome:
        'The price: when three tries in ten fail, the budget stops useful retries too. {#total.before failed without a budget}, {#total with it}.',
    },
  },
};
