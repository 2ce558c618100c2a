import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'Who takes over when the leader crashes?',
  stops: [
    {
      atSec: 2,
      caption: 'Five servers keep the same data. They have elected s5 as their leader.',
      text: 'The leader commits a write, and acknowledges it to the client, once three of the five have stored it: a majority.',
      pace: 0.05,
      task: { says: 'Crash the leader, s5.', does: 'crash s5' },
      shows: [{ node: 's5', mode: 'leader' }],
    },
    {
      atSec: 2.2,
      caption: 'The leader is gone, and nobody tells the others.',
      text: 'Each arc is a timer, the election timeout. When it expires, that server becomes a candidate and requests votes.',
      pace: 0.05,
      question: {
        asks: 'Who becomes leader next?',
        answers: [
          { text: 's1', node: 's1', when: [{ node: 's1', mode: 'leader' }] },
          { text: 's2', node: 's2', when: [{ node: 's2', mode: 'leader' }] },
          { text: 's3', node: 's3', when: [{ node: 's3', mode: 'leader' }] },
          { text: 's4', node: 's4', when: [{ node: 's4', mode: 'leader' }] },
        ],
      },
      shows: [
        { node: 's5', up: false },
        { node: 's1', mode: 'follower' },
        { node: 's2', mode: 'follower' },
        { node: 's3', mode: 'follower' },
        { node: 's4', mode: 'follower' },
      ],
    },
    {
      atSec: 2.5,
      caption: 's3 timed out first and won the vote. It is the leader of term 2.',
      text: 'A term is the number of an election. Each server votes once per term.',
      look: { nodes: ['s3'] },
      shows: [
        { node: 's3', mode: 'leader' },
        { metric: 's3.term', stat: 'now', atLeast: 2, atMost: 2 },
      ],
    },
    {
      run: { inputs: ['2s crash s5'] },
      atSec: 2.34,
      step: true,
      caption: 'The same election, step by step. Deliver each message, and see who votes for whom.',
      shows: [
        { node: 's2', mode: 'candidate' },
        { node: 's3', mode: 'candidate' },
      ],
    },
    {
      run: { inputs: ['2s partition s4,s5,c1 | s1,s2,s3,c2'] },
      atSec: 3,
      caption: 'A new run, with a network partition. s5 and s1 both believe that they are leader.',
      text: 'Client c1 can reach s5. Client c2 can reach s1, which needed two elections to win.',
      look: { nodes: ['s5', 's1'] },
      question: {
        asks: 'Whose requests succeed?',
        answers: [
          {
            text: 'c1',
            node: 'c1',
            when: [
              { metric: 'c1.answered', stat: 'count', fromSec: 3, atLeast: 1 },
              { metric: 'c2.answered', stat: 'count', fromSec: 3, atMost: 0 },
            ],
          },
          {
            text: 'c2',
            node: 'c2',
            when: [
              { metric: 'c1.answered', stat: 'count', fromSec: 3, atMost: 0 },
              { metric: 'c2.answered', stat: 'count', fromSec: 3, atLeast: 1 },
            ],
          },
          {
            text: 'Both',
            when: [
              { metric: 'c1.answered', stat: 'count', fromSec: 3, atLeast: 1 },
              { metric: 'c2.answered', stat: 'count', fromSec: 3, atLeast: 1 },
            ],
          },
        ],
      },
      shows: [
        { node: 's5', mode: 'leader' },
        { node: 's1', mode: 'leader' },
      ],
    },
    {
      atSec: 5,
      caption: 'Only s1 reaches a majority. s5 can commit nothing, so c1 waits.',
      task: { says: 'Heal the network.', does: 'heal' },
      shows: [
        { metric: 'c1.answered', stat: 'count', fromSec: 3, atMost: 0 },
        { metric: 'c2.answered', stat: 'count', fromSec: 3, atLeast: 1 },
      ],
    },
    {
      atSec: 6,
      caption: 's5 saw a higher term and stepped down. No committed write was lost.',
      text: 'The trade-off for this safety: the side without a majority is unavailable.',
      shows: [
        { node: 's5', mode: 'follower' },
        { node: 's1', mode: 'leader' },
        { promise: 'raft-committed-survives', held: true },
      ],
    },
  ],
};
