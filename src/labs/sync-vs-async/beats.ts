import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'async.ratePerSec': 0, 'chain.workers': 36, 'stock.showsRate': true },
  invitation: {
    is: 'For each order, chain calls stock while the customer waits. The queue is not used.',
    try: 'Crash stock. What happens to the orders?',
  },
  break: {
    button: 'Crash stock',
    inputs: ['0s crash stock'],
    words: {
      trouble: 'stock is down',
      during: '{stock} is down, and each call of {chain} waits for it. Failed so far: {#total order|orders}.',
      outcome: 'A call works only while the other side is up. Without {stock}, {#total orders} failed.',
    },
  },
  harm: { says: 'orders failed', metric: '{sync,async}.failures', stat: 'count' },
  cure: {
    button: 'Send the orders through a queue',
    knobs: { 'sync.ratePerSec': 0, 'async.ratePerSec': 10 },
    setting: 'a queue',
    words: {
      before: 'with calls',
      now: 'with a queue',
      during:
        'Now {desk} puts each order into {queue}, and answers at once. Failed: {#total.before with calls}, {#total with a queue}.',
      outcome:
        '{stock} is still down, but {queue} keeps the orders for later. Failed: {#total.before with calls}, {#total with a queue}.',
    },
  },
  price: {
    isHarm: true,
    button: 'Let stock sell out',
    inputs: ['0s set stock.declineRatio 1'],
    figure: { says: 'orders declined later', metric: '{sync,async}.declinedLater', stat: 'count' },
    words: {
      trouble: 'stock is sold out',
      during:
        '{stock} declines every order, but {desk} still accepts them. Taken back: {#total.before with calls}, {#total with a queue}.',
      outcome:
        'The price: accepted is not done. Orders accepted, then declined: {#total.before with calls}, {#total with a queue}.',
    },
  },
};
