import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  break: {
    button: 'Crash the primary',
    inputs: ['0s crash db1'],
    when: { gauge: 'db1.unsent', above: 2 },
  },
  harm: { says: 'confirmed writes lost', metric: 'lostWrites', stat: 'count' },
  cure: {
    button: 'Wait for one replica',
    knobs: { 'dbs.waitsFor': 'some', 'dbs.shipEveryMs': 0, 'witness.answers': 2 },
  },
  price: {
    button: 'What does it cost?',
    inputs: [],
    figure: { says: 'ms at p95 when calm', metric: 'responseTimeMs', stat: 'p95' },
  },
};
