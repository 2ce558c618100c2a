import type { FixLesson } from '../../scenario/lab/lesson';
import { lessonDiagram, waitForVersion, variants } from './variants';

export const lesson: FixLesson = {
  opening: {
    'models.saveTimeMs': 0,
    'store.serviceTimeMs': 0,
    'bus.window': 20,
    'models.applyTimeMs': 0,
    'bus.pollMs': 0,
  },
  variants,
  picture: { opening: lessonDiagram },
  invitation: {
    is: 'Writes go to the store. Users query a read model, which the bus updates.',
    try: 'Delay the events. Do users see their changes?',
  },
  chart: { says: 'read-your-writes violations' },
  break: {
    button: 'Delay the events',
    inputs: ['0s latency bus->balances 1s'],
    words: {
      trouble: 'events are late',
      during:
        'Events now need 1 s from {bus} to {balances}. So far {#total read|reads} missed the user’s own write.',
      outcome:
        'Read-your-writes is violated: the events came late. {#total reads} missed the user’s own write.',
      atSec: 3.5,
    },
  },
  impact: { says: 'read-your-writes violations', metric: 'users.ownMissing', stat: 'count' },
  cure: {
    button: 'Enforce read-your-writes',
    setting: 'reads that wait',
    knobs: waitForVersion.knobs,
    words: {
      before: 'without waiting',
      now: 'with waiting',
      during:
        'Same delay, but a read waits for the user’s own write. Violations: {#total.before without waiting}, {#total with waiting}.',
      outcome:
        'Each read waited until the user’s own write arrived. Violations: {#total.before without waiting}, {#total with waiting}.',
      atSec: 3.5,
    },
  },
  price: {
    button: 'Stop the events',
    inputs: ['0s cut bus->balances'],
    figure: { says: 'reads blocked', metric: 'balances.waits', stat: 'count' },
    words: {
      before: 'before the fix',
      trouble: 'events stop',
      during: 'No event reaches {balances} any more. So far {#total read|reads} had to wait.',
      outcome:
        'Trade-off: when the events stop, users who just paid see no balance. Blocked at {balances}: {#total read|reads}.',
      atSec: 3,
    },
  },
};
