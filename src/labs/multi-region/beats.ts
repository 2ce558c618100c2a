import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  break: { button: 'Lose the east', inputs: ['0s crash east'] },
  harm: {
    says: 'requests failed in the last 2 s',
    metric: 'errorsPerSec',
    stat: 'count',
    fromSec: 6,
    toSec: 8,
  },
  cure: {
    button: 'Keep both regions live, switch fast',
    knobs: { 'regions.readiness': 'activeActive', 'dns.ttlMs': 1000, 'dns.checkEveryMs': 500 },
  },
  price: {
    button: 'What does it cost?',
    inputs: [],
    figure: { says: 'servers running when calm', metric: '*.runningServers', stat: 'mean' },
  },
};
