import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'Accepted is not done',
  stops: [
    {
      atSec: 10,
      caption: 'Every order needs four steps. The diagram shows one of them: stock.',
      text: 'For sync, chain calls the steps and then responds. For async, desk puts the order into queue and responds at once. worker calls the steps later.',
      task: { says: 'Crash stock.', does: 'crash stock' },
      pace: 0.1,
      shows: [
        { metric: 'errorsPerSec', stat: 'count', atMost: 0 },
        { metric: 'async.done', stat: 'count', atLeast: 50 },
      ],
    },
    {
      atSec: 10.3,
      caption: 'stock is down. No order can be finished without it.',
      look: { nodes: ['stock'] },
      pace: 2,
      question: {
        asks: 'Which clients get errors?',
        answers: [
          {
            text: 'Both',
            when: [
              { metric: 'sync.failures', stat: 'count', atLeast: 1 },
              { metric: 'async.failures', stat: 'count', atLeast: 1 },
            ],
          },
          {
            text: 'Only sync',
            node: 'sync',
            when: [
              { metric: 'sync.failures', stat: 'count', atLeast: 1 },
              { metric: 'async.failures', stat: 'count', atMost: 0 },
            ],
          },
          {
            text: 'Only async',
            node: 'async',
            when: [
              { metric: 'sync.failures', stat: 'count', atMost: 0 },
              { metric: 'async.failures', stat: 'count', atLeast: 1 },
            ],
          },
        ],
      },
      shows: [{ node: 'stock', up: false }],
    },
    {
      atSec: 21,
      caption: 'Every order from sync fails. Orders from async are accepted, but not done.',
      text: 'Their response, 202 Accepted, only says that the order is stored. They wait in queue.',
      look: { nodes: ['sync', 'desk', 'queue'] },
      task: { says: 'Restart stock.', does: 'restart stock' },
      pace: 3,
      shows: [
        { metric: 'sync.done', stat: 'count', fromSec: 11, atMost: 0 },
        { metric: 'async.failures', stat: 'count', atMost: 0 },
        { metric: 'desk.open', stat: 'now', atLeast: 80 },
      ],
    },
    {
      atSec: 36,
      caption: 'worker has caught up. The failed orders from sync stay failed.',
      look: { nodes: ['desk', 'queue'] },
      shows: [
        { metric: 'desk.open', stat: 'now', atMost: 14 },
        { metric: 'sync.failures', stat: 'count', atLeast: 80 },
        { metric: 'errorsPerSec', stat: 'count', fromSec: 26, atMost: 0 },
      ],
    },
    {
      run: { inputs: ['2s crash queue'] },
      atSec: 13,
      caption: 'We start again and crash queue. Now only async fails.',
      text: 'desk accepts an order only when it is stored. The setting Outbox lets it store orders itself.',
      look: { nodes: ['async', 'queue'] },
      shows: [
        { metric: 'async.accepted', stat: 'count', fromSec: 3, atMost: 0 },
        { metric: 'sync.failures', stat: 'count', atMost: 0 },
      ],
    },
    {
      run: { knobs: { 'pay.declineRatio': 0.1 } },
      atSec: 13,
      caption: 'We start again, and some payments are declined. async learns it late.',
      text: 'sync reads it in its response. async already has a successful response, and must poll desk for the result. That is the trade-off of a queue.',
      look: { nodes: ['desk'] },
      shows: [
        { metric: 'sync.declinedAtOnce', stat: 'count', atLeast: 1 },
        { metric: 'async.declinedAtOnce', stat: 'count', atMost: 0 },
        { metric: 'async.declinedLater', stat: 'count', atLeast: 1 },
      ],
    },
  ],
};
