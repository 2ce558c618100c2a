import type { FixLesson } from '../../scenario/lab/lesson';
import { CRASH_IN_VOTE } from './situations';
import { threePhase, variants } from './variants';

/** Trips take their rows in turn. Else one waits for the lock of another, and for longer with a third phase. */
const opening = { 'coordinator.backAfterSec': 30, 'trips.keyOrder': 'loop' };

export const lesson: FixLesson = {
  opening,
  variants,
  invitation: {
    is: 'Flight, hotel and car vote, and the coordinator decides.',
    try: 'Crash it during a vote. Who must wait?',
  },
  broken: { 'all-or-none': 'A trip was only partly booked' },
  break: {
    button: 'Crash it during a vote',
    inputs: [CRASH_IN_VOTE],
    words: {
      trouble: 'coordinator crashes',
      during:
        '{coordinator} crashes in the next trip. A database that has voted yes keeps its lock until it gets the decision.',
      outcome:
        'Only {coordinator} may decide, and it is down, so {#figure locks} stay blocked. Only hotel guests, who book no trip, still succeed.',
    },
  },
  impact: { says: 'locks blocked', metric: '*.blocked', stat: 'last', atLeast: 3 },
  cure: {
    button: 'Use three-phase commit',
    knobs: threePhase.knobs,
    setting: 'a third phase',
    words: {
      during:
        'Same crash, but three-phase commit (3PC) adds a pre-commit phase after the vote. Locks blocked: {#figure.before with 2PC}, {#figure with 3PC}.',
      outcome:
        'With a third phase the others can decide without {coordinator}. Locks blocked: {#figure.before with 2PC}, {#figure with 3PC}.',
      before: 'with 2PC',
      now: 'with 3PC',
    },
  },
  price: {
    button: 'Show the trade-off',
    inputs: [],
    figure: { says: 'messages', metric: '*.messages', stat: 'count' },
    words: {
      during: 'Nothing is broken now. Messages so far: {#total.before with 2PC}, {#total with 3PC}.',
      outcome:
        'Trade-off: every trip needs one more round, even without faults. Messages: {#total.before with 2PC}, {#total with 3PC}.',
    },
  },
};
