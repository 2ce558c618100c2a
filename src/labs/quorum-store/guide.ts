import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'How many replicas must respond?',
  stops: [
    {
      run: { knobs: { 'clients.keys': 1 } },
      atSec: 5,
      caption: 'The store keeps replicas of one key on s1, s3 and s5.',
      text: 'Each read and each write needs two of the three replicas: a quorum. So every read overlaps with the last write.',
      look: { nodes: ['s1', 's3', 's5'] },
      pace: 0.05,
      task: {
        says: 'Partition s1, s2 and client c1 from the rest.',
        does: 'partition s1,s2,c1 | s3,s4,s5,c2',
      },
      shows: [
        { metric: 'errorsPerSec', stat: 'count', atMost: 0 },
        { promise: 'no-stale-quorum-read', held: true },
      ],
    },
    {
      atSec: 5.2,
      caption: 'The network is partitioned. The phone c1 reaches the replica on s1, c2 the others.',
      pace: 1.5,
      question: {
        asks: 'Whose requests still succeed?',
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
      caption: 'Only c2 has a quorum. The phone c1 gets errors, but never a stale value.',
      text: 'c2 fails only when it calls a server on the other side.',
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
      caption: 'We restart with the same partition. Now one replica is enough to read or write.',
      pace: 1,
      question: {
        asks: 'Do the requests of c1 succeed now?',
        answers: [
          { text: 'Yes', when: [{ metric: 'c1.answered', stat: 'count', fromSec: 7, atLeast: 1 }] },
          { text: 'No', when: [{ metric: 'c1.answered', stat: 'count', fromSec: 7, atMost: 0 }] },
        ],
      },
      shows: [{ node: 's1', up: true }],
    },
    {
      atSec: 13,
      caption: 'Both clients are served, but some reads are stale.',
      text: 'Neither side sees the writes of the other. The phone of c1 shows a stale price, and invariants at the top are violated.',
      look: { nodes: ['c1', 'c2'] },
      shows: [
        { metric: 'c1.answered', stat: 'count', fromSec: 7, atLeast: 1 },
        { metric: 'c2.answered', stat: 'count', fromSec: 7, atLeast: 1 },
        { promise: 'linearizable', held: false },
      ],
    },
  ],
};
