import type { FixLesson } from '../../scenario/lesson';

export const lesson: FixLesson = {
  opening: { 'pairs.ratePerSec': 0, 'reports.ratePerSec': 0, 'app.keySkew': 0 },
  invitation: {
    is: 'A database is split into four shards. Each has one range of the order numbers.',
    try: 'Send a rush of new orders.',
  },
  break: {
    button: 'Send a rush of new orders',
    inputs: [
      '0s set app.keyOrder loop',
      '0s set app.keys 1000',
      '0s set app.firstKey 3000',
      '0s set app.writeRatio 1',
      '0s spike app 6x',
    ],
    words: {
      trouble: 'rush of new orders',
      during:
        'Six times the orders come, numbered in a row. Neighbouring keys lie on one shard: {#total order|orders} failed so far.',
      outcome:
        'A rush of new orders, with rising numbers: all lie in the range of {s4}. It cannot keep up, and {#total orders} failed.',
    },
  },
  impact: { says: 'orders failed', metric: 'app.requests.{failed,rejected,timedOut,dropped}', stat: 'count' },
  cure: {
    button: 'Shard by hash',
    knobs: { 'planner.scheme': 'hash' },
    setting: 'a hash',
    words: {
      before: 'by range',
      now: 'by hash',
      during:
        'Same orders, but a hash of the key chooses the shard. Orders failed: {#total.before by range}, {#total by hash}.',
      outcome:
        'The hash spreads neighbouring orders over all shards. Orders failed: {#total.before by range}, {#total by hash}.',
    },
  },
  price: {
    chart: { title: 'Shards per report' },
    button: 'Ask for reports',
    inputs: ['0s set reports.ratePerSec 10'],
    figure: { says: 'shards for one report', metric: 'router.shardsAScan', stat: 'mean' },
    words: {
      trouble: 'reports begin',
      during:
        'A report reads neighbouring orders. Shards that it asks: {#figure.before by range}, {#figure by hash}.',
      outcome:
        'The price: a report needs neighbours, which lie everywhere. Shards asked on average: {#figure.before by range}, {#figure by hash}.',
    },
  },
};
