import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: {
    'readers.keyOrder': 'loop',
    'readers.keys': 8,
    'readers.ratePerSec': 6,
    'readers.arrivals': 'even',
    'links.latencyMs': 15,
  },
  break: { button: 'Read one key more than fits', inputs: ['0s set readers.keys 9'] },
  harm: { says: 'reads that reach db', metric: 'db.reads', stat: 'count' },
  cure: { button: 'Admit only frequent keys', knobs: { 'cache.policy': 'tinyLfu' } },
  price: {
    button: 'Make other keys popular',
    inputs: ['0s set readers.firstKey 20', '0s set readers.keys 6'],
    figure: { says: 'reads that reach db', metric: 'db.reads', stat: 'count' },
  },
};
