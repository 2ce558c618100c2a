import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: {
    'services.snapshotEvery': 0,
    'store.pastEvents': 1000,
    'services.replayTimeMs': 2,
    'users.pastRatio': 0,
  },
  break: { button: 'Restart both services', inputs: ['0s..1s crash service-1', '0s..1s crash service-2'] },
  harm: { says: 'ms at p95', metric: 'responseTimeMs', stat: 'p95' },
  cure: { button: 'Keep snapshots', knobs: { 'services.snapshotEvery': 100 } },
  price: {
    button: 'Save them without a version',
    inputs: ['0s..1s crash service-1', '0s..1s crash service-2'],
    pitfall: { 'services.snapshotsWithoutVersion': true },
    figure: { says: 'promise broken', metric: 'replay-matches-live', stat: 'broken' },
  },
};
