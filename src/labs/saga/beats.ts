import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'orchestrator.compensates': false, 'participants.compensates': false },
  invitation: {
    is: 'Each row is an order, done in seven steps by four services. Nothing is undone when a step is refused.',
    try: 'Let shipping refuse, and look at the money.',
  },
  break: {
    button: 'Let shipping refuse for 4 s',
    inputs: ['0s..4s set shipping.refusalRatio 1'],
    words: {
      trouble: 'shipping refuses',
      during:
        'Shipping refuses for 4 s, after money is held and goods are reserved. So far {#total order is|orders are} stuck.',
      outcome:
        'Shipping refused, and nobody undoes the earlier steps. So {#total orders} are stuck, with the money of their buyers held.',
    },
  },
  harm: { says: 'orders stuck', metric: '*.abandoned', stat: 'count' },
  cure: {
    button: 'Undo the earlier steps',
    knobs: { 'orchestrator.compensates': true, 'participants.compensates': true },
    setting: 'compensation',
    words: {
      atSec: 4,
      during:
        'Same refusals, but each earlier step is undone. Orders stuck: {#total.before without compensation}, {#total with it}.',
      outcome:
        'Each refused order is undone backwards: goods, money, order. Stuck: {#total.before without compensation}, {#total with it}.',
    },
  },
  price: {
    button: 'What does it cost?',
    figure: { says: 'steps undone', metric: '*.undone', stat: 'count' },
    words: {
      atSec: 4.6,
      during:
        'An undo is more work, and others may see the step before it. Steps undone: {#total.before without compensation}, {#total with it}.',
      outcome:
        'The price: each step needs an undo, and others can see it meanwhile. Undone: {#total.before without compensation}, {#total with it}.',
    },
  },
};
