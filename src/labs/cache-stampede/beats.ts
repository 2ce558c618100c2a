import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  // The traffic begins when the cache is warm, because a cold start is a stampede too.
  opening: {
    'apps.loading': 'everyone',
    'cache.ttlMs': 3_600_000,
    'apps.warmKeys': 30,
    'clients.startSec': 3,
    'clients.ratePerSec': 80,
  },
  break: { button: 'Expire the hot key', inputs: ['0s do cache expire'] },
  harm: { says: 'needless loads', metric: 'app*.needlessLoads', stat: 'count' },
  cure: { button: 'Use single flight', knobs: { 'apps.loading': 'singleFlight' } },
  price: {
    button: 'Lose the first loads',
    inputs: ['0s do cache expire', '0s..0.3s cut app1->db', '0s..0.3s cut app2->db', '0s..0.3s cut app3->db'],
    figure: { says: 'reads failed', metric: 'errorsPerSec', stat: 'count' },
  },
};
