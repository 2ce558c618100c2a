import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  break: {
    button: 'Number new orders in a row',
    inputs: [
      '0s set app.keyOrder loop',
      '0s set app.firstKey 3000',
      '0s set app.writeRatio 1',
      '0s spike app 6x',
    ],
  },
  harm: { says: 'requests failed', metric: 'app.requests.{failed,rejected,timedOut,dropped}', stat: 'count' },
  cure: { button: 'Shard by hash', knobs: { 'planner.scheme': 'hash' } },
  price: {
    button: 'What does it cost?',
    figure: { says: 'shards read by one report', metric: 'router.shardsAScan', stat: 'mean' },
  },
};
