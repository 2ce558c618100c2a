import type { FixLesson } from '../../scenario/lab/lesson';
import { atLeastOnce, diagramWith, variants } from './variants';

const opening = { 'queue.delivery': 'atMostOnce', 'consumers.prefetch': 20 };
const crash = { inputs: ['0s crash c1'], when: { gauge: 'c1.busyWorkers', above: 2 } };

export const lesson: FixLesson = {
  opening,
  variants,
  picture: { opening: diagramWith('messages') },
  invitation: {
    is: 'A queue hands jobs to three consumers, and deletes each on delivery: at-most-once.',
    try: 'Crash a consumer as soon as it is busy.',
  },
  chart: { opposite: { says: 'jobs processed', metric: 'ledger.effects' } },
  break: {
    button: 'Crash a busy consumer',
    ...crash,
    words: {
      trouble: 'c1 crashes',
      atSec: 5.8,
      during:
        '{c1} crashed with its jobs, and {queue} kept no copy. Known to be lost so far: {#total job|jobs}.',
      outcome:
        '{queue} kept no copy of the jobs that went to {c1}. {#total jobs} are lost, and nobody will do them.',
    },
  },
  impact: { says: 'jobs lost', metric: 'queue.losses', stat: 'count' },
  cure: {
    button: 'Acknowledge after processing',
    knobs: atLeastOnce.knobs,
    setting: 'acks',
    words: {
      atSec: 5.8,
      now: 'with acks',
      during:
        'Now {queue} keeps each job until a consumer acknowledges it. Lost: {#total.before without acks}, {#total with acks}.',
      outcome:
        '{c1} never sent an ack, so {queue} redelivered its jobs. Lost: {#total.before without acks}, {#total with acks}.',
    },
  },
  price: {
    isDamage: true,
    button: 'Lose the acknowledgements',
    inputs: ['0s cut c1->queue'],
    figure: { says: 'jobs processed twice', metric: 'ledger.repeatsKeptOut', stat: 'count' },
    words: {
      trouble: 'acks from c1 are lost',
      atSec: 6.2,
      during:
        'Now {c1} processes its jobs, but its acks do not reach {queue}. Duplicates so far: {#total job|jobs}.',
      outcome:
        'Trade-off: {queue} cannot tell a lost ack from a crash. It redelivered finished jobs: {#total} ran twice.',
    },
  },
};
