import type { FixLesson } from '../../scenario/lesson';

export const lesson: FixLesson = {
  picture: {
    opening: {
      cards: ['app1', 'dbs'],
      columns: [1, 1],
      opened: [{ id: 'app1', wide: 0.3, apart: 170 }, { id: 'dbs' }],
    },
  },
  invitation: {
    is: 'db1 is the primary. It tells users “saved” at once, and copies their writes to db2 and db3 later.',
    try: 'Crash db1. Is every saved write still there?',
  },
  broken: { 'primary-has-acknowledged-writes': 'A saved write was lost' },
  break: {
    button: 'Crash the primary',
    inputs: ['0s crash db1'],
    when: { gauge: 'db1.unsent', above: 2 },
    words: {
      breaks: 'primary-has-acknowledged-writes',
      trouble: 'db1 crashes',
      during: '{db1} has crashed, and a replica must take over. Saved writes lost so far: {#total}.',
      outcome:
        '{db1} crashed before it had copied its last writes. A replica took over without them: {#total saved writes} are lost.',
      atSec: 3.5,
    },
  },
  impact: { says: 'saved writes lost', metric: 'lostWrites', stat: 'count' },
  cure: {
    button: 'Wait for one replica',
    setting: 'a copy before “saved”',
    knobs: { 'dbs.waitsFor': 'some', 'dbs.shipEveryMs': 0, 'witness.answers': 2 },
    words: {
      before: 'without waiting',
      now: 'with waiting',
      during:
        'Same crash, but {db1} said “saved” only when a replica had the write. Lost: {#total.before without waiting}, {#total with it}.',
      outcome:
        'Same crash, with synchronous copies: {db1} waited for a replica. Writes lost: {#total.before without waiting}, {#total with it}.',
      atSec: 3.5,
    },
  },
  price: {
    button: 'What does it cost?',
    inputs: [],
    figure: { says: 'ms at p95 when calm', metric: 'responseTimeMs', stat: 'p95' },
    chart: { title: 'Latency, p95', says: 'ms for 95 % of answers' },
    words: {
      during:
        'Now every write waits for a replica. 95 % of all answers come in {#figure.before ms without waiting}, {#figure ms with it}.',
      outcome:
        'The price: every write waits for a replica. 95 % of all answers come in {#figure.before ms without waiting}, {#figure ms with it}.',
      atSec: 5,
    },
  },
};
