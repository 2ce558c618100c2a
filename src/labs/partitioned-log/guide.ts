import type { Guide } from '../../scenario/formats/guides/guide';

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
      text: 'Only c1 knew how far it had read, so the diagram has lost its blue boxes.',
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
      caption: 'c2 resumed from the last commit of c1. 3 records were processed twice.',
      text: 'All partitions were reassigned among the remaining consumers: a rebalance.',
      shows: [
        { metric: 'results.repeats', stat: 'count', atMost: 3, atLeast: 3 },
        { metric: 'group.members', stat: 'now', atLeast: 2, atMost: 2 },
      ],
    },
    {
      run: {
        knobs: { 'consumers.commits': 'before' },
        inputs: ['5s spike producers 5x 2s'],
      },
      atSec: 7.2,
      caption: 'We start again. Now consumers commit first and process afterwards.',
      text: 'The flag shows a consumer’s position. Grey boxes to its right are committed, but not processed yet.',
      task: { says: 'Crash c1 again.', does: 'crash c1' },
      shows: [{ metric: 'results.repeats', stat: 'count', atMost: 0 }],
    },
    {
      atSec: 13,
      caption: 'No duplicates now. But 7 records were skipped, and nobody will process them.',
      text: 'Commit first, and a crash skips records: at most once. Commit last, and a crash repeats them: at least once.',
      shows: [
        { metric: 'results.repeats', stat: 'count', atMost: 0 },
        { metric: 'results.skipped', stat: 'count', atMost: 7, atLeast: 7 },
      ],
    },
  ],
};
