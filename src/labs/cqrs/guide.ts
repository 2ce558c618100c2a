import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'Reads that lag behind writes',
  stops: [
    {
      run: { knobs: { 'users.ownReads': 'readModel' } },
      atSec: 10,
      caption: 'Writes go to writer. Reads go to read models with precomputed views, like balances.',
      text: 'This split is called CQRS. store keeps each change as an event, and bus carries it to the read models.',
      question: {
        asks: 'A user saves a change and reads at once. Is the change there?',
        answers: [
          { text: 'Always', when: [{ metric: 'users.ownMissing', stat: 'count', fromSec: 10, atMost: 0 }] },
          {
            text: 'Not always',
            when: [{ metric: 'users.ownMissing', stat: 'count', fromSec: 10, atLeast: 1 }],
          },
        ],
      },
      shows: [{ metric: 'errorsPerSec', stat: 'count', atMost: 0 }],
    },
    {
      atSec: 18,
      caption: '25 of 85 such reads missed the change.',
      text:
        'The read arrived before the event; the chart calls these reads “own”. The fix is read-your-writes: ' +
        'a read waits until the read model has that change.',
      look: { chart: 'own-changes' },
      task: {
        says: 'Let reads wait for the user’s own write.',
        does: 'set users.ownReads waitForVersion',
      },
      shows: [
        { metric: 'users.ownMissing', stat: 'count', fromSec: 10, atMost: 25, atLeast: 25 },
        { metric: 'users.ownReads', stat: 'count', fromSec: 10, atMost: 85, atLeast: 85 },
      ],
    },
    {
      atSec: 26,
      caption: 'Now users always find their own change. They wait a little for it.',
      look: { chart: 'own-changes' },
      task: { says: 'Crash the read model balances.', does: 'crash balances' },
      shows: [
        { metric: 'users.ownMissing', stat: 'count', fromSec: 20, atMost: 0 },
        { metric: 'users.ownReads', stat: 'count', fromSec: 20, atLeast: 10 },
      ],
    },
    {
      atSec: 31,
      caption: 'Writes and the other reads continue. bus keeps the events for balances.',
      text: 'Only the reads of balances fail.',
      look: { nodes: ['bus'] },
      pace: 2,
      task: { says: 'Restart balances.', does: 'restart balances' },
      shows: [
        { metric: 'users.accepted', stat: 'count', fromSec: 27, atLeast: 5 },
        { metric: 'names.queries', stat: 'count', fromSec: 27, atLeast: 1 },
        { node: 'balances', up: false },
      ],
    },
    {
      atSec: 45,
      caption: 'balances serves reads again, and has caught up on the events that it missed.',
      text: 'Each read model can fail and recover alone. Trade-off: it can lag a few events behind.',
      look: { nodes: ['balances'] },
      shows: [
        { metric: 'balances.lag', stat: 'now', atMost: 5 },
        { metric: 'errorsPerSec', stat: 'count', fromSec: 35, atMost: 0 },
        { promise: 'read-models-match-log', held: true },
      ],
    },
  ],
};
