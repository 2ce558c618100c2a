import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'orders.events': 'after' },
  invitation: {
    is: 'orders stores each order in database. Then it sends an event through broker, and shipping sends a parcel.',
    try: 'Crash broker. Is every stored order shipped?',
  },
  break: {
    button: 'Crash the broker for 3 s',
    inputs: ['0s..3s crash broker'],
    words: {
      trouble: 'broker is down',
      during:
        '{broker} is down for 3 s, but {orders} goes on storing orders. So far {#total order has|orders have} no event.',
      outcome:
        'While {broker} was down, {database} got each order, but its event was lost. {#total orders} will never be shipped.',
      atSec: 5.5,
    },
  },
  harm: { says: 'orders saved without an event', metric: 'orders.halfDone', stat: 'count' },
  cure: {
    button: 'Write the event with the order',
    setting: 'an outbox',
    knobs: { 'orders.events': 'outbox' },
    words: {
      during:
        'Same crash, but each event is stored with its order. Orders without an event: {#total.before without an outbox}, {#total with it}.',
      outcome:
        'The events waited in the outbox, and {relay} sent them later. Orders without an event: {#total.before without an outbox}, {#total with it}.',
      atSec: 5.5,
    },
  },
  price: {
    button: 'Lose the broker’s answers',
    inputs: ['0s..2s cut broker->relay'],
    figure: { says: 'events sent twice', metric: 'shipments.repeatsKeptOut', stat: 'count' },
    words: {
      trouble: 'answers lost',
      during:
        '{relay} hears no answer from {broker}, so it sends its events again. Repeats so far: {#total}.',
      outcome:
        'The price: {relay} sends an event again when its answer is lost. {shipments} had to keep out {#total repeat|repeats}.',
      atSec: 5.5,
    },
  },
};
