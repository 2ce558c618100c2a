import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  break: {
    button: 'Cut the primary off for 5 s',
    inputs: ['0s..5s partition west,app1,db1 | east,app2,db2,db3,witness'],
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
