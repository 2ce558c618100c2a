import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'models.saveTimeMs': 1 },
  invitation: {
    is: 'Changes go through writer into store. Users read from a copy, balances, which bus updates a moment later.',
    try: 'Delay the events. Do users still see their own changes?',
  },
  chart: { says: 'own changes not seen' },
  break: {
    button: 'Delay the events',
    inputs: [
      '0s latency bus->names 600ms',
      '0s latency bus->followers 600ms',
      '0s latency bus->balances 600ms',
    ],
    words: {
      trouble: 'events are late',
      during:
        'Events now need 600 ms from {bus} to the read side. So far {#total read has|reads have} missed the user’s own change.',
      outcome:
        '{store} had each change, but the read side answered before its event came. {#total reads} missed the user’s own change.',
      atSec: 5,
    },
  },
  harm: { says: 'users miss their own change', metric: 'users.ownMissing', stat: 'count' },
  cure: {
    button: 'Wait for my version',
    setting: 'reads that wait',
    knobs: { 'users.ownReads': 'waitForVersion' },
    words: {
      before: 'without waiting',
      now: 'with waiting',
      during:
        'Same delay, but a read waits for the user’s own change. Changes not seen: {#total.before without waiting}, {#total with it}.',
      outcome:
        'Same delay, but a read waits for the user’s own change to come. Changes not seen: {#total.before without waiting}, {#total with it}.',
      atSec: 5,
    },
  },
  price: {
    button: 'What does it cost?',
    figure: { says: 'ms a read, on average', metric: 'users.ownReadMs', stat: 'mean' },
    words: {
      during:
        'The read after a change waits for its event. It takes {#figure.before ms without waiting}, {#figure ms with it}.',
      outcome:
        'The price: the user waits for the event. Its read takes on average {#figure.before ms without waiting}, {#figure ms with it}.',
      atSec: 6,
    },
  },
};
