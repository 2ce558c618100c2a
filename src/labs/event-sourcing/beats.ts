import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: {
    'services.snapshotEvery': 0,
    'store.pastEvents': 1000,
    'services.replayTimeMs': 2,
    'users.pastRatio': 0,
  },
  invitation: {
    is: 'An account is a list of events, and its balance is their sum. The services keep the sums in memory only.',
    try: 'Restart them, and see how they get the sums back.',
  },
  break: {
    button: 'Restart both services',
    inputs: ['0s..1s crash service-1', '0s..1s crash service-2'],
    words: {
      trouble: 'services restart',
      during: 'Both services have lost their sums. To get one back, they add up all events of the account.',
      outcome:
        'After the restart, each account was added up from its first event. One answer in twenty took {#figure ms} or more.',
    },
  },
  harm: { says: 'ms for a slow answer', metric: 'responseTimeMs', stat: 'p95' },
  cure: {
    button: 'Keep snapshots',
    knobs: { 'services.snapshotEvery': 100 },
    setting: 'snapshots',
    words: {
      during: 'Same restart, but a snapshot keeps the sum of the old events. Only newer ones are added.',
      outcome:
        'Only the events after the last snapshot were added. Slow answers: {#figure.before ms without snapshots}, {#figure ms with them}.',
    },
  },
  price: {
    button: 'Save them without a version',
    inputs: ['0s..1s crash service-1', '0s..1s crash service-2'],
    pitfall: { 'services.snapshotsWithoutVersion': true },
    figure: { says: 'promise broken', metric: 'replay-matches-live', stat: 'broken' },
    words: {
      trouble: 'services restart',
      during: 'Same restart, but the snapshots do not say which events they include.',
      outcome:
        'The pitfall: a snapshot must say up to which event it goes. Without that, a service had a wrong balance in its memory.',
    },
  },
};
