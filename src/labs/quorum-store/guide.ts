import type { Guide } from '../../scenario/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'How many copies must answer?',
  stops: [
    {
      run: { knobs: { 'clients.keys': 1 } },
      atSec: 5,
      caption: 'The store keeps copies of one key on s1, s3 and s5.',
      text: 'Each read and each write needs two of the three copies: a quorum. So every read meets the last write.',
      look: { nodes: ['s1', 's3', 's5'] },
      pace: 0.05,
      task: { says: 'Cut s1, s2 and client c1 off from the rest.', does: 'partition s1,s2,c1 | s3,s4,s5,c2' },
      shows: [
        { metric: 'errorsPerSec', stat: 'count', atMost: 0 },
        { promise: 'no-stale-quorum-read', held: true },
      ],
    },
    {
      atSec: 5.2,
      caption: 'The network is split. The phone c1 reaches the copy on s1, and c2 the others.',
      pace: 1.5,
      question: {
        asks: 'Which client still gets answers?',
        answers: [
          {
            text: 'c1',
            node: 'c1',
            when: [
              { metric: 'c1.answered', stat: 'count', fromSec: 7, atLeast: 1 },
              { metric: 'c2.answered', stat: 'count', fromSec: 7, atMost: 0 },
            ],
          },
          {
            text: 'c2',
            node: 'c2',
            when: [
              { metric: 'c1.answered', stat: 'count', fromSec: 7, atMost: 0 },
              { metric: 'c2.answered', stat: 'count', fromSec: 7, atLeast: 1 },
            ],
          },
          {
            text: 'Both',
            when: [
              { metric: 'c1.answered', stat: 'count', fromSec: 7, atLeast: 1 },
              { metric: 'c2.answered', stat: 'count', fromSec: 7, atLeast: 1 },
            ],
          },
        ],
      },
      shows: [
        { node: 's1', up: true },
        { node: 's3', up: true },
        { node: 's5', up: true },
      ],
    },
    {
      atSec: 17,
      caption: 'Only c2 has a quorum. The phone c1 gets errors, but never an old value.',
      text: 'c2 fails only when it asks a server on the other side.',
      look: { nodes: ['c1', 'c2'] },
      shows: [
        { metric: 'c1.answered', stat: 'count', fromSec: 7, atMost: 0 },
        { metric: 'c2.answered', stat: 'count', fromSec: 7, atLeast: 1 },
        { promise: 'linearizable', held: true },
      ],
    },
    {
      run: {
        knobs: { 'clients.keys': 1, 'nodes.readLevel': 'one', 'nodes.writeLevel': 'one' },
        inputs: ['5s partition s1,s2,c1 | s3,s4,s5,c2'],
      },
      atSec: 5.2,
      caption: 'We start again with the same split. Now one copy is enough for a read or a write.',
      pace: 1,
      question: {
        asks: 'Does c1 get answers now?',
        answers: [
          { text: 'Yes', when: [{ metric: 'c1.answered', stat: 'count', fromSec: 7, atLeast: 1 }] },
          { text: 'No', when: [{ metric: 'c1.answered', stat: 'count', fromSec: 7, atMost: 0 }] },
        ],
      },
      shows: [{ node: 's1', up: true }],
    },
    {
      atSec: 13,
      caption: 'Both clients get answers, but some answers are out of date.',
      text: 'Neither side sees the writes of the other. The phone of c1 shows an old price, and promises at the top have broken.',
      look: { nodes: ['c1', 'c2'] },
      shows: [
        { metric: 'c1.answered', stat: 'count', fromSec: 7, atLeast: 1 },
        { metric: 'c2.answered', stat: 'count', fromSec: 7, atLeast: 1 },
        { promise: 'linearizable', held: false },
      ],
    },
  ],
};
