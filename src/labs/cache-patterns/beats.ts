import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'app.strategy': 'writeBehind', 'clients.writeRatio': 0.3 },
  break: {
    button: 'Crash the cache before it can flush',
    inputs: ['0s..1s crash cache'],
    when: { gauge: 'cache.unsentWrites', above: 5 },
  },
  harm: { says: 'confirmed writes lost', metric: 'cache.writesLost', stat: 'count' },
  cure: { button: 'Write through', knobs: { 'app.strategy': 'writeThrough' } },
  price: {
    button: 'What does it cost?',
    inputs: [],
    figure: { says: 'ms for a write when calm', metric: 'app.writeTimeMs', stat: 'mean' },
  },
};
