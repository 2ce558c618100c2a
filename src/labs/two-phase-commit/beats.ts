import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'coordinator.backAfterSec': 30 },
  invitation: {
    is: 'Flight, hotel and car vote, and the coordinator decides.',
    try: 'Crash it just then. Who must wait?',
  },
  chart: { earlier: '*.inDoubt' },
  break: {
    button: 'Crash it as it decides',
    inputs: ['0s set coordinator.crashAt afterRecord'],
    // A trip that is under way at the press is the same in both runs.
    when: { gauge: 'coordinator.undecided', above: 0 },
    words: {
      trouble: 'coordinator crashes',
      during:
        '{coordinator} crashes at its next decision. A database that has voted yes keeps its lock until it hears the decision.',
      outcome:
        'Only {coordinator} may decide, and it is down. So the databases wait, and {#figure locks} stay blocked.',
    },
  },
  harm: { says: 'locks blocked', metric: '*.blocked', stat: 'last', atLeast: 3 },
  cure: {
    button: 'Add a third phase',
    knobs: { 'coordinator.protocol': 'threePhase' },
    setting: 'a third phase',
    words: {
      during:
        'Same crash, with a third phase. Locks blocked: {#figure.before with two phases}, {#figure with three}.',
      outcome:
        'With a third phase the databases can decide without {coordinator}. Blocked: {#figure.before with two phases}, {#figure with three}.',
      before: 'with two phases',
      now: 'with three',
    },
  },
  price: {
    button: 'What does it cost?',
    inputs: [],
    figure: { says: 'messages', metric: '*.messages', stat: 'count' },
    words: {
      during: 'Nothing is broken now. Messages so far: {#total.before with two phases}, {#total with three}.',
      outcome:
        'The price: every trip needs one more round, also when all is well. Messages: {#total.before with two phases}, {#total with three}.',
    },
  },
};
