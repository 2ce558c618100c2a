import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'front.sampleRatio': 0.1, 'clients.ratePerSec': 40 },
  invitation: {
    is: 'A trace shows where one request has spent its time. front decides at the start to trace one request in ten.',
    try: 'Let pay fail, and look for the traces of the errors.',
  },
  break: {
    button: 'Let pay fail for 3 s',
    inputs: ['0s..3s set pay.failureRatio 1'],
    words: {
      atSec: 4,
      about: ['collector'],
      trouble: 'pay fails',
      during:
        '{pay} fails for 3 s. {front} chose what to trace before it knew that: {#total error has|errors have} no trace so far.',
      outcome:
        '{front} chose what to trace before anything had failed. So {#total errors} have no trace to look at.',
    },
  },
  harm: { says: 'errors without a trace', metric: '{front,collector}.untracedErrors', stat: 'count' },
  cure: {
    button: 'Decide when the trace has ended',
    knobs: { 'front.sampleRatio': 1, 'collector.samplesTail': true },
    setting: 'tail sampling',
    words: {
      atSec: 4,
      about: ['collector'],
      during:
        'Same errors, but a trace is chosen when it has ended. Errors without one: {#total.before chosen first}, {#total chosen last}.',
      outcome:
        'A trace is now chosen at its end, when its error is known. Errors without one: {#total.before chosen first}, {#total chosen last}.',
      before: 'chosen first',
      now: 'chosen last',
    },
  },
  price: {
    button: 'What does it cost?',
    figure: { says: 'traces that the collector takes in', metric: 'collector.traces', stat: 'count' },
    words: {
      during:
        'To choose at the end, all traces must be collected. So far: {#total.before when chosen first}, {#total when chosen last}.',
      outcome:
        'The price: every trace must be sent and held until it ends. Traces collected: {#total.before chosen first}, {#total chosen last}.',
    },
  },
};
