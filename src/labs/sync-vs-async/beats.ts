import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  invitation: {
    is: 'Orders from sync wait in chain until they are done. Orders from async are only put into a queue.',
    try: 'Both need stock. Crash it and see whose orders fail.',
  },
  break: {
    button: 'Crash stock for 4 s',
    inputs: ['0s..4s crash stock'],
    words: {
      trouble: 'stock is down',
      atSec: 3.9,
      during:
        '{stock} is down, and each order from {sync} waits for it. Failed so far: {#total order|orders}.',
      outcome:
        'A call needs every service at the same moment. Without {stock}, {#total orders} from {sync} failed.',
    },
  },
  harm: { says: 'orders by call failed', metric: 'sync.failures', stat: 'count' },
  cure: {
    button: 'Look at the queue',
    rival: { says: 'orders by queue failed', metric: 'async.failures', stat: 'count' },
    words: {
      atSec: 5.4,
      before: 'by call',
      now: 'by queue',
      during:
        'Orders from {async} wait in {queue} until {stock} is back. Failed: {#total.before by call}, {#total by queue}.',
      outcome:
        '{queue} kept the orders from {async}, and {worker} now does them. Failed: {#total.before by call}, {#total by queue}.',
    },
  },
  price: {
    button: 'What does it cost?',
    figure: { says: 'ms until done, by call', metric: 'sync.doneMs', stat: 'mean' },
    rival: { says: 'ms until done, by queue', metric: 'async.doneMs', stat: 'mean' },
    words: {
      during: 'An order in {queue} is accepted, but not done. Its customer does not know yet how it ends.',
      outcome:
        'The price: accepted is not done. An order took {#figure.before ms by call}, and {#figure ms by queue}.',
    },
  },
};
