import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  break: { button: 'Crash s2', inputs: ['0s crash s2'] },
  harm: { says: 'requests failed', metric: 'errorsPerSec', stat: 'count' },
  cure: {
    button: 'Shorten the leases',
    knobs: {
      'instances.heartbeatMs': 500,
      'registry.leaseMs': 1300,
      'registry.sweepMs': 0,
      'registry.cacheMs': 0,
      'callers.fetchMs': 500,
    },
  },
  price: {
    button: 'Lose heartbeats for 3 s',
    inputs: ['0s..3s partition registry | s1,s2,s3'],
    figure: { says: 'requests failed, with healthy instances', metric: 'errorsPerSec', stat: 'count' },
  },
};
