import type { Guide } from '../../scenario/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'Read twice, or never',
  stops: [
    {
      run: { inputs: ['5s spike producers 5x 2s'] },
      atSec: 4,
      caption: 'A log is split into six partitions. Three consumers share them.',
      text: 'Each box is a record. Records stay in the log after they are read.',
      pace: 0.5,
      shows: [{ metric: 'group.members', stat: 'now', atLeast: 3, atMost: 3 }],
    },
    {
      atSec: 7.2,
      caption: 'A burst of records has come in. The consumers are working through it.',
      text: 'Once a second each consumer saves its position in the log: it commits its offset.',
      pace: 0.05,
      task: { says: 'Crash the consumer c1.', does: 'crash c1' },
      shows: [{ metric: 'group.lag', stat: 'now', atLeast: 20 }],
    },
    {
      atSec: 7.6,
      caption: 'c1 had processed some records since its last commit.',
      look: { nodes: ['c1'] },
      question: {
        asks: 'What happens to those records?',
        answers: [
          {
            text: 'They are processed again',
            when: [{ metric: 'results.repeats', stat: 'count', atLeast: 1 }],
          },
          { text: 'Nothing: they are done', when: [{ metric: 'results.repeats', stat: 'count', atMost: 0 }] },
        ],
      },
      shows: [{ node: 'c1', up: false }],
    },
    {
      atSec: 13,
      caption: 'c2 and c3 took over at the last commit. 3 records were processed twice.',
      text: 'Handing partitions to other consumers is called a rebalance.',
      shows: [
        { metric: 'results.repeats', stat: 'count', atMost: 3, atLeast: 3 },
        { metric: 'group.members', stat: 'now', atLeast: 2, atMost: 2 },
      ],
    },
    {
      run: {
        knobs: { 'consumers.commits': 'before' },
        inputs: ['5s spike producers 5x 2s', '10s spike producers 0x 20s'],
      },
      atSec: 7.2,
      caption: 'We start again. Now consumers commit first and do the work afterwards.',
      pace: 2,
      task: { says: 'Crash c1 again.', does: 'crash c1' },
      shows: [{ metric: 'results.repeats', stat: 'count', atMost: 0 }],
    },
    {
      atSec: 20,
      caption: 'No repeats now. But of 275 records, only 268 were processed.',
      text: 'Commit first, and a crash skips records. Commit last, and a crash repeats them.',
      shows: [
        { metric: 'results.repeats', stat: 'count', atMost: 0 },
        { metric: 'producers.acknowledged', stat: 'count', atMost: 275, atLeast: 275 },
        { metric: 'results.effects', stat: 'count', atMost: 268, atLeast: 268 },
        { metric: 'group.lag', stat: 'now', atMost: 0 },
      ],
    },
  ],
};
