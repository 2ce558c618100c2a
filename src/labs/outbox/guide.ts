import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'Two writes, one crash',
  stops: [
    {
      run: { knobs: { 'orders.events': 'after' }, inputs: ['6s restart orders', '9s spike clients 0x 5.1s'] },
      atSec: 5,
      caption: 'orders stores each order in database. Then it tells shipping with an event.',
      text: 'This is a dual write: two separate writes. No transaction covers both. relay has no work yet.',
      look: { nodes: ['orders'] },
      pace: 0.05,
      task: { says: 'Crash orders.', does: 'crash orders' },
      shows: [{ promise: 'no-event-lost', held: true }],
    },
    {
      atSec: 5.4,
      caption: 'orders is down, and restarts in a moment.',
      text: 'Then we stop the clients and count.',
      question: {
        asks: 'Will every stored order be shipped?',
        answers: [
          { text: 'Yes', when: [{ promise: 'no-event-lost', held: true }] },
          { text: 'No', when: [{ promise: 'no-event-lost', held: false }] },
        ],
      },
      shows: [{ node: 'orders', up: false }],
    },
    {
      atSec: 14,
      caption: 'database has 150 orders, but only 146 were shipped.',
      text: 'The crash came between the two writes, so some events were never sent. The failed requests came while orders was down.',
      look: { nodes: ['database', 'shipping'] },
      shows: [
        { metric: 'database.committed', stat: 'count', atMost: 150, atLeast: 150 },
        { metric: 'shipments.effects', stat: 'count', atMost: 146, atLeast: 146 },
        { promise: 'no-event-lost', held: false },
      ],
    },
    {
      run: { inputs: ['6s restart orders', '9s spike clients 0x 5.1s'] },
      atSec: 5,
      caption: 'We start again. Now orders stores order and event in one transaction.',
      text: 'The events wait in a table, the outbox. relay reads it and publishes them.',
      look: { nodes: ['database', 'relay'] },
      pace: 0.9,
      task: { says: 'Crash orders again.', does: 'crash orders' },
      shows: [{ metric: 'relay.published', stat: 'count', atLeast: 1 }],
    },
    {
      atSec: 14,
      caption: 'database has 150 orders, and all 150 were shipped.',
      text: 'Requests still fail while orders is down, but no event is lost. Trade-off: relay may send one twice, so shipping must ignore duplicates.',
      look: { nodes: ['database', 'shipping'] },
      shows: [
        { metric: 'database.committed', stat: 'count', atMost: 150, atLeast: 150 },
        { metric: 'shipments.effects', stat: 'count', atMost: 150, atLeast: 150 },
        { promise: 'no-event-lost', held: true },
      ],
    },
  ],
};
