import type { Guide } from '../../scenario/formats/guides/guide';
import { IN_FLIGHT } from './experiments';

export const guide: Guide = {
  id: 'tour',
  title: 'What survives the crash of a leader?',
  stops: [
    {
      atSec: 10,
      caption: 'Five servers keep one transaction log. All writes go through s5, the leader.',
      text: 'A transaction (txn) is committed once a majority has stored it. Any server serves reads.',
      task: { says: 'Crash the leader, s5.', does: 'crash s5' },
      shows: [{ node: 's5', mode: 'leader' }],
    },
    {
      atSec: 11.04,
      step: true,
      caption: 'The followers time out, and each votes for itself.',
      text: 'Deliver each message, and see why they change their votes.',
      shows: [{ node: 's4', mode: 'looking' }],
    },
    {
      atSec: 12,
      caption: 'They have elected s4. It is the leader of epoch 2.',
      text: 'An epoch is the term of one leader. The newest log wins the election; among equal logs, the highest server id.',
      look: { nodes: ['s4'] },
      shows: [
        { node: 's4', mode: 'leader' },
        { metric: 's4.epoch', stat: 'now', atLeast: 2, atMost: 2 },
      ],
    },
    {
      run: IN_FLIGHT,
      atSec: 1.2,
      caption: 'We start again, on bad links. s5 has two proposals in flight; only s1 got the first.',
      text: 'Each row is the log of a server. 1.2 is a zxid: epoch 1, transaction 2. Neither transaction is committed.',
      look: { views: ['log-grid'] },
      task: { says: 'Crash the leader, s5.', does: 'crash s5' },
      question: {
        asks: 'What becomes of transaction 1.1?',
        answers: [
          { text: 'It is dropped', when: [{ metric: 's1.truncated', stat: 'count', atLeast: 1 }] },
          { text: 'It is committed', when: [{ metric: 's2.delivered', stat: 'now', atLeast: 1 }] },
        ],
      },
      shows: [{ metric: 's5.delivered', stat: 'now', atMost: 0 }],
    },
    {
      atSec: 2.9,
      caption: 's1 had the newest log and won. Its whole log is now committed.',
      text: 'A new leader syncs its log to a majority before it accepts a write. The client of this transaction never got a response.',
      look: { views: ['log-grid'], nodes: ['s1'] },
      task: { says: 'Restart the old leader, s5.', does: 'restart s5' },
      shows: [
        { node: 's1', mode: 'leader' },
        { metric: 's2.delivered', stat: 'now', atLeast: 1, atMost: 1 },
        { metric: 'requests.completed', stat: 'count', atMost: 0 },
      ],
    },
    {
      atSec: 3.8,
      caption: 's5 follows s1 now. It has dropped the transaction that the new leader lacked.',
      text: 'So a write that timed out may or may not have been applied. The client must retry.',
      look: { views: ['log-grid'], nodes: ['s5'] },
      shows: [
        { node: 's5', mode: 'follower' },
        { metric: 's5.truncated', stat: 'count', atLeast: 1, atMost: 1 },
        { promise: 'zab-committed-survives', held: true },
      ],
    },
  ],
};
