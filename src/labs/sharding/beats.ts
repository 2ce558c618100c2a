import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  invitation: {
    is: 'A database is split into four shards. Each shard has one range of keys.',
    try: 'Number new orders in a row, and see which shard gets them.',
  },
  break: {
    button: 'Number new orders in a row',
    inputs: [
      '0s set app.keyOrder loop',
      '0s set app.keys 1000',
      '0s set app.firstKey 3000',
      '0s set app.writeRatio 1',
      '0s spike app 6x',
    ],
    words: {
      trouble: 'orders in a row',
      during:
        'Six times the orders come, numbered in a row. Neighbouring keys lie on one shard: {#total request|requests} failed so far.',
      outcome:
        'Keys in a row all lie in one range, so one shard gets every new order. It cannot keep up: {#total requests} failed.',
    },
  },
  harm: { says: 'requests failed', metric: 'app.requests.{failed,rejected,timedOut,dropped}', stat: 'count' },
  cure: {
    button: 'Shard by hash',
    knobs: { 'planner.scheme': 'hash' },
    setting: 'hashed keys',
    words: {
      before: 'by range',
      now: 'by hash',
      during:
        'Same orders, but a hash of the key chooses the shard. Requests failed: {#total.before by range}, {#total by hash}.',
      outcome:
        'The hash spreads neighbouring keys over all shards. Requests failed: {#total.before by range}, {#total by hash}.',
    },
  },
  price: {
    button: 'What does it cost?',
    figure: { says: 'shards read by one report', metric: 'router.shardsAScan', stat: 'mean' },
    words: {
      during:
        'A report reads a range of keys. Shards that it asks: {#figure.before by range}, {#figure by hash}.',
      outcome:
        'The price: a range of keys now lies everywhere. Shards that one report asks: {#figure.before by range}, {#figure by hash}.',
    },
  },
};
