import type { FixLesson } from '../../scenario/lab/lesson';
import { semiSynchronous, variants } from './variants';

export const lesson: FixLesson = {
  variants,
  picture: {
    opening: {
      // Arrows join only neighbours, so the primary stands between its replicas.
      cards: ['apps', 'users', 'db2', 'db1', 'db3'],
      columns: [2, 3],
      folded: ['users'],
      opened: [
        { id: 'apps', asOne: true, wide: 0.3, apart: 190 },
        { id: 'db1' },
        { id: 'db2' },
        // It is higher, so that a level arrow from the phone reaches it in a low window.
        { id: 'db3', high: 1.1 },
      ],
    },
  },
  invitation: {
    is: 'db1, the primary, acknowledges writes (“saved”) at once, and replicates them to db2 and db3 later.',
    try: 'Crash db1. Is every acknowledged write still there?',
  },
  broken: { 'primary-has-acknowledged-writes': 'An acknowledged write was lost' },
  break: {
    button: 'Crash the primary',
    inputs: ['0s crash db1'],
    when: { gauge: 'db1.unsent', above: 2 },
    words: {
      breaks: 'primary-has-acknowledged-writes',
      trouble: 'db1 crashes',
      during: '{db1} has crashed, which forces a failover. Acknowledged writes lost so far: {#total}.',
      outcome:
        '{db1} crashed before it had replicated its last writes. A replica was promoted without them: ' +
        '{#total acknowledged writes} are lost.',
      atSec: 3.5,
    },
  },
  impact: { says: 'acknowledged writes lost', metric: 'lostWrites', stat: 'count' },
  cure: {
    button: 'Replicate semi-synchronously',
    setting: 'a replica’s ack',
    knobs: semiSynchronous.knobs,
    words: {
      before: 'with async',
      now: 'with semi-sync',
      during:
        'Same crash, but {db1} acknowledged only writes that a replica had. Lost: {#total.before with async}, {#total with semi-sync}.',
      outcome:
        'Same crash, but {db1} waited for one replica’s ack. Writes lost: {#total.before with async}, {#total with semi-sync}.',
      atSec: 3.5,
    },
  },
  price: {
    button: 'Show the trade-off',
    inputs: [],
    figure: { says: 'ms at p95 when healthy', metric: 'responseTimeMs', stat: 'p95' },
    chart: { title: 'Latency, p95', says: 'ms p95 latency' },
    words: {
      during:
        'Now every write waits for a replica. p95 latency: {#figure.before ms with async}, {#figure ms with semi-sync}.',
      outcome:
        'Trade-off: every write waits for a replica. p95 latency: {#figure.before ms with async}, {#figure ms with semi-sync}.',
      atSec: 5,
    },
  },
};
