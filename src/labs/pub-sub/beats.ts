import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  invitation: {
    is: 'shops publish messages, and broker sends a copy of each to its subscribers, such as mail and screen.',
    try: 'Take screen away. What does it miss?',
  },
  break: {
    button: 'Take the screen away for 4 s',
    inputs: ['0s..4s crash screen'],
    words: {
      trouble: 'screen is away',
      during:
        '{screen} is away for 4 s, and {broker} keeps nothing for it. It notices the gap only when it is back.',
      outcome:
        '{broker} kept nothing for {screen} while it was away. It has missed {#total messages} for good.',
      atSec: 6.5,
    },
  },
  harm: { says: 'messages missed', metric: 'screen.missed', stat: 'count' },
  cure: {
    button: 'Make the subscription durable',
    setting: 'a durable subscription',
    knobs: { 'screen.subscription': 'durable' },
    words: {
      before: 'without keeping',
      now: 'with keeping',
      during:
        'Now {broker} keeps the copies while {screen} is away. Messages missed: {#total.before without keeping}, {#total with it}.',
      outcome:
        '{broker} kept the copies, and sent them when {screen} was back. Messages missed: {#total.before without keeping}, {#total with it}.',
      atSec: 6.5,
    },
  },
  price: {
    button: 'What does it cost?',
    figure: { says: 'messages that the broker holds', metric: 'broker.waiting', stat: 'max' },
    words: {
      during:
        'The copies for {screen} pile up. The most that {broker} holds: {#figure.before without keeping}, {#figure with it}.',
      outcome:
        'The price: copies pile up for as long as {screen} is away. {broker} held up to {#figure.before without keeping}, {#figure with it}.',
      atSec: 3.9,
    },
  },
};
