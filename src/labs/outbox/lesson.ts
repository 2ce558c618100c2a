import type { FixLesson } from '../../scenario/lab/lesson';
import { withOutbox, withoutOutbox } from './picture';
import { polledOutbox, variants } from './variants';

export const lesson: FixLesson = {
  opening: { 'orders.events': 'after', 'clients.ratePerSec': 6 },
  picture: { opening: withoutOutbox },
  variants,
  invitation: {
    is: 'A service stores an order, then publishes its event for shipping: a dual write.',
    try: 'Crash broker. Is every order shipped?',
  },
  chart: { says: 'orders without an event' },
  broken: { 'no-event-lost': 'An order was stored, but never published' },
  break: {
    button: 'Crash the broker for 3 s',
    // The outage outlasts the service's retries.
    inputs: ['0s..3s crash broker'],
    words: {
      breaks: 'no-event-lost',
      trouble: 'broker crashes',
      during:
        '{broker} is down for 3 s, but {orders} goes on storing. Orders without an event so far: {#total}.',
      outcome:
        'While {broker} was down, orders were stored but never published. {#total orders} will never be shipped.',
      atSec: 5,
    },
  },
  impact: { says: 'orders saved without an event', metric: 'orders.halfDone', stat: 'count' },
  cure: {
    button: 'Use a transactional outbox',
    setting: 'an outbox',
    knobs: polledOutbox.knobs,
    words: {
      picture: { opening: polledOutbox.diagram },
      during:
        'Now each event is stored with its order. Never shipped: {#total.before without an outbox}, {#total with an outbox}.',
      outcome:
        'The outbox kept the events for {relay} to send. Never shipped: {#total.before without an outbox}, {#total with an outbox}.',
      atSec: 5,
    },
  },
  price: {
    button: 'Lose the broker’s acks',
    inputs: ['0s cut broker->relay'],
    figure: { says: 'duplicates ignored', metric: 'shipments.repeatsKeptOut', stat: 'count' },
    words: {
      picture: { opening: withOutbox('Repeats') },
      trouble: 'acks lost',
      during: '{relay} gets no ack from {broker}, so it republishes its events. Duplicates so far: {#total}.',
      outcome:
        'Trade-off: {relay} republishes events when acks are lost. An inbox had to ignore {#total duplicate|duplicates}.',
      atSec: 4.6,
    },
  },
};
