import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'Never lost, sometimes twice',
  stops: [
    {
      atSec: 5,
      caption: 'queue hands each message to one of three consumers.',
      text: 'The consumer records it in a ledger. Then it tells queue that it is done: an acknowledgement.',
      pace: 0.05,
      task: { says: 'Crash the consumer c1.', does: 'crash c1' },
      shows: [{ metric: 'queue.done', stat: 'count', atLeast: 50 }],
    },
    {
      atSec: 5.4,
      caption: 'c1 crashed before it had acknowledged all its messages.',
      look: { nodes: ['c1'] },
      question: {
        asks: 'What happens to these messages?',
        answers: [
          { text: 'They are lost', when: [{ metric: 'queue.losses', stat: 'count', atLeast: 1 }] },
          {
            text: 'They wait for c1',
            when: [
              { metric: 'queue.losses', stat: 'count', atMost: 0 },
              { metric: 'queue.redeliveries', stat: 'count', atMost: 0 },
            ],
          },
          {
            text: 'Others get them',
            when: [
              { metric: 'queue.losses', stat: 'count', atMost: 0 },
              { metric: 'queue.redeliveries', stat: 'count', atLeast: 1 },
            ],
          },
        ],
      },
      shows: [{ node: 'c1', up: false }],
    },
    {
      atSec: 13,
      caption: 'queue waited four seconds, then redelivered 4 messages.',
      text: 'c1 had begun only some of them. The wait is the visibility timeout. Delivery is at least once.',
      look: { nodes: ['queue'] },
      shows: [
        { metric: 'queue.redeliveries', stat: 'count', atMost: 4, atLeast: 4 },
        { metric: 'queue.losses', stat: 'count', atMost: 0 },
      ],
    },
    {
      run: {
        knobs: { 'queue.visibilityTimeoutMs': 300, 'queue.maxAttempts': 20, 'consumers.idempotent': false },
      },
      atSec: 1,
      caption: 'We start again, with a timeout of only 300 ms.',
      text: 'queue cannot tell a slow consumer from a dead one, so it redelivers messages that are still being processed.',
      look: { views: ['topology'], nodes: ['ledger'], cards: ['queue', 'consumers', 'ledger'] },
      shows: [
        { node: 'c1', up: true },
        { node: 'c2', up: true },
        { node: 'c3', up: true },
      ],
    },
    {
      atSec: 8,
      caption: 'Nothing crashed, but ledger has 87 duplicate entries.',
      text: 'The fix is an idempotent consumer. It stores the key of each message with its ledger entry, and ignores duplicates.',
      look: { views: ['topology'], nodes: ['ledger'], cards: ['queue', 'consumers', 'ledger'] },
      shows: [{ metric: 'ledger.duplicateEffects', stat: 'count', atMost: 87, atLeast: 87 }],
    },
    {
      run: { knobs: { 'queue.visibilityTimeoutMs': 300, 'queue.maxAttempts': 20 } },
      atSec: 8,
      caption: 'The same run with idempotent consumers: nothing is applied twice.',
      text: 'A queue that loses nothing must sometimes redeliver. So make duplicates harmless.',
      look: { views: ['topology'], nodes: ['ledger'], cards: ['queue', 'consumers', 'ledger'] },
      shows: [
        { metric: 'ledger.duplicateEffects', stat: 'count', atMost: 0 },
        { metric: 'ledger.repeatsKeptOut', stat: 'count', atLeast: 20 },
      ],
    },
  ],
};
