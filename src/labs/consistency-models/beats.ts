import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'c.model': 'eventual', 'c.moveRatio': 0, 'replicas.pullEveryMs': 1500 },
  break: { button: 'Move users between replicas', inputs: ['0s set c.moveRatio 1'] },
  harm: { says: 'reads that miss one’s own write', metric: 'c.readYourWrites', stat: 'count' },
  cure: { button: 'Carry a token', knobs: { 'c.model': 'readYourWrites' } },
  price: {
    button: 'What does it cost?',
    figure: { says: 'ms at p95', metric: 'responseTimeMs', stat: 'p95' },
  },
};
