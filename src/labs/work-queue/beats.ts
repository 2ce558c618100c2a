import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'queue.delivery': 'atMostOnce', 'consumers.prefetch': 20 },
  break: {
    button: 'Crash a busy consumer',
    inputs: ['0s crash c1'],
    when: { gauge: 'c1.busyWorkers', above: 2 },
  },
  harm: { says: 'jobs lost', metric: 'queue.losses', stat: 'count' },
  cure: { button: 'Acknowledge after the work', knobs: { 'queue.delivery': 'atLeastOnce' } },
  price: {
    button: 'Lose the acknowledgements',
    inputs: ['0s..2s cut c1->queue'],
    figure: { says: 'jobs done again', metric: 'ledger.repeatsKeptOut', stat: 'count' },
  },
};
