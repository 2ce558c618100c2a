import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'app.users': 40 },
  break: { button: 'Crash a shard amid transfers', inputs: ['0s crash shard2'] },
  harm: { says: 'transfers half done', metric: 'app.halfTransfers', stat: 'count' },
  cure: {
    button: 'Use transactions everywhere',
    knobs: { 'key-value.transactions': true, 'wide-column.transactions': true },
  },
  price: {
    button: 'What does it cost?',
    inputs: [],
    figure: {
      says: 'calls to shards for transfers in these two databases when calm',
      metric: '{key-value,wide-column}.writeCalls',
      stat: 'count',
    },
  },
};
