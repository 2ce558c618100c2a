import type { FixLesson } from '../../scenario/lab/lesson';
import { FAILED } from './situations';
import { retryBudget, diagrams, variants } from './variants';

export const lesson: FixLesson = {
  opening: {
    'clients.retryBackoff': 'immediate',
    'clients.retryBudget': false,
    // A storm needs a queue in which requests outlast their timeout.
    'api.queueCapacity': 10000,
    // The updaters are not in the first picture. Their conflicts would set the response time.
    'updaters.updaters': 1,
  },
  variants,
  diagrams,
  invitation: {
    is: 'Clients send api 30 req/s. They make up to three attempts, with no retry budget.',
    try: 'Stall api for two seconds. Will it recover?',
  },
  figures: {
    tries: { says: 'attempts', metric: 'api.requests.arrived', stat: 'count' },
  },
  break: {
    button: 'Stall the API for 2 s',
    inputs: ['0s..2s slow api 1000'],
    words: {
      trouble: 'api stalls',
      during:
        '{api} stalls for 2 s, and {clients} retry after each timeout. So far: {#tries attempt|attempts} at {api}, {#total request|requests} failed.',
      outcome:
        '{api} has recovered, but a retry storm keeps it busy with timed-out requests: {#total requests} failed.',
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
    button: 'Add a retry budget',
    setting: 'a budget',
    recovery: 'failed in the last second',
    knobs: retryBudget.knobs,
    words: {
      during:
        'Same stall, but each retry costs a token. Requests failed: {#total.before without a budget}, {#total with it}.',
      outcome:
        '{api} has caught up: retries stopped until new tokens came. Failed in the last second: {#figure.before without a budget}, {#figure with it}.',
    },
  },
  price: {
    button: 'Show the trade-off',
    inputs: ['0s set api.failureRatio 0.3'],
    figure: { says: 'requests failed', metric: FAILED, stat: 'count' },
    words: {
      trouble: '30 % of attempts fail',
      during:
        'Now {api} only fails 30 % of attempts. Requests failed so far: {#total.before without a budget}, {#total with it}.',
      outcome:
        'Trade-off: when 30 % of attempts fail, the budget stops useful retries too. {#total.before failed without a budget}, {#total with it}.',
    },
  },
};
