import type { Guide } from '../../scenario/formats/guides/guide';
import { NO_KEYS } from './variants';

export const guide: Guide = {
  id: 'tour',
  title: 'Pay once, however often you retry',
  stops: [
    {
      run: { knobs: NO_KEYS },
      atSec: 1,
      caption: 'Clients pay for orders through pay1. Without a response, they retry.',
      text: 'ledger records every charge.',
      pace: 0.05,
      task: { says: 'Lose a quarter of the responses of pay1.', does: 'loss pay1->clients 25%' },
      shows: [{ metric: 'ledger.chargedAgain', stat: 'count', atMost: 0 }],
    },
    {
      atSec: 1.2,
      caption: 'Many responses now get lost on their way back to the clients.',
      look: { link: ['pay1', 'clients'] },
      question: {
        asks: 'What happens to an order whose response is lost?',
        answers: [
          { text: 'It is charged once', when: [{ promise: 'charged-once', held: true }] },
          { text: 'It is charged again', when: [{ promise: 'charged-once', held: false }] },
        ],
      },
      shows: [{ promise: 'charged-once', held: true }],
    },
    {
      atSec: 10,
      caption: 'ledger has made 35 duplicate charges.',
      text: 'A client cannot tell a lost response from a lost request. And to pay1, the retry looks like a new order.',
      look: { nodes: ['ledger'] },
      shows: [{ metric: 'ledger.chargedAgain', stat: 'count', atMost: 35, atLeast: 35 }],
    },
    {
      run: { inputs: ['1s loss pay1->clients 25%'] },
      atSec: 1.2,
      caption: 'The same losses. Now each order has an idempotency key.',
      text: 'The client sends this random number with every attempt. A known key gets the stored response and no new charge.',
      shows: [{ promise: 'charged-once', held: true }],
    },
    {
      atSec: 10,
      caption: 'Clients retried 42 times, and no order was charged twice.',
      text: 'Trade-off: you must store each key, in the same transaction as its charge.',
      look: { nodes: ['ledger'] },
      shows: [
        { metric: 'clients.retries', stat: 'count', atMost: 42, atLeast: 42 },
        { metric: 'ledger.chargedAgain', stat: 'count', atMost: 0 },
      ],
    },
  ],
};
