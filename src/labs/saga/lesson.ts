import type { FixLesson } from '../../scenario/lesson';

const REFUSES = '0s..4s set shipping.refusalRatio 1';

export const lesson: FixLesson = {
  opening: {
    'orchestrator.compensates': false,
    'participants.compensates': false,
    'orchestrator.patience': 3,
    'app.ratePerSec': 0,
  },
  picture: {
    opening: {
      cards: ['web', 'orchestrator', 'orders', 'payments', 'inventory', 'shipping'],
      columns: [1, 1, 4],
      unused: [
        ['orders', 'payments'],
        ['payments', 'inventory'],
        ['inventory', 'shipping'],
      ],
      opened: [
        { id: 'web', shows: ['saga-orchestrator:buyer'], wide: 0.55 },
        { id: 'orchestrator', wide: 0.7, isSpare: true },
        { id: 'participants' },
      ],
    },
  },
  invitation: {
    is: 'An order takes steps in four services.',
    try: 'Let shipping refuse, and watch the money.',
  },
  break: {
    button: 'Let shipping refuse',
    inputs: [REFUSES],
    words: {
      atSec: 6,
      trouble: 'shipping refuses',
      during: '{shipping} refuses, after the money is held. So far {#total order is|orders are} stuck.',
      outcome: 'Nobody undoes the earlier steps. {#total orders} are stuck, with their money held.',
    },
  },
  chart: { says: 'orders that got stuck' },
  impact: { says: 'orders stuck', metric: '*.{abandoned,sagasToPerson}', stat: 'count' },
  cure: {
    button: 'Undo the earlier steps',
    knobs: { 'orchestrator.compensates': true, 'participants.compensates': true },
    setting: 'compensation',
    words: {
      atSec: 6,
      during:
        'Now each earlier step is undone. Stuck: {#total.before without compensation}, {#total with it}.',
      outcome: 'Each earlier step is undone. Stuck: {#total.before without compensation}, {#total with it}.',
    },
  },
  price: {
    button: 'Let an undo fail',
    inputs: [REFUSES],
    pitfall: { 'payments.stuckRatio': 1 },
    figure: { says: 'manual repairs', metric: 'orchestrator.sagasToPerson', stat: 'count' },
    words: {
      atSec: 6,
      before: 'when undos work',
      now: 'when they fail',
      during: 'Same refusals, but {payments} cannot release the money.',
      outcome: 'The pitfall: an undo can fail too. {#total order|orders} must be settled by hand.',
    },
  },
};
