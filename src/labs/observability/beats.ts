import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'front.sampleRatio': 0.1, 'clients.ratePerSec': 40 },
  break: { button: 'Let pay fail for 3 s', inputs: ['0s..3s set pay.failureRatio 1'] },
  harm: { says: 'errors without a trace', metric: '{front,collector}.untracedErrors', stat: 'count' },
  cure: {
    button: 'Decide when the trace has ended',
    knobs: { 'front.sampleRatio': 1, 'collector.samplesTail': true },
  },
  price: {
    button: 'What does it cost?',
    figure: { says: 'traces that the collector takes in', metric: 'collector.traces', stat: 'count' },
  },
};
