import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'All or none, and everybody blocks',
  stops: [
    {
      atSec: 5.3,
      step: 'trip 14',
      caption: 'A trip books flight, hotel and car: all or none. Step through one trip.',
      pace: 0.2,
      shows: [{ metric: 'coordinator.undecided', stat: 'now', atLeast: 1 }],
    },
    {
      atSec: 6,
      caption: 'First each database locks a row and votes. Then the coordinator decides.',
      text: 'The two phases are prepare and commit. Each arrow is one message of a trip.',
      task: { says: 'Make hotel vote no.', does: 'set hotel.refusalRatio 1' },
      shows: [{ metric: 'coordinator.committed', stat: 'count', atLeast: 5 }],
    },
    {
      atSec: 10,
      caption: 'hotel votes no, so flight and car book nothing either.',
      shows: [
        { metric: 'flight.committed', stat: 'count', fromSec: 7, atMost: 0 },
        { metric: 'car.committed', stat: 'count', fromSec: 7, atMost: 0 },
        { metric: 'coordinator.aborted', stat: 'count', fromSec: 6, atLeast: 3 },
        { promise: 'all-or-none', held: true },
      ],
    },
    {
      run: {},
      atSec: 5,
      caption: 'We start again. Some databases have voted yes and wait for the decision.',
      pace: 0.05,
      task: { says: 'Crash the coordinator.', does: 'crash coordinator' },
      shows: [{ metric: 'hotel.inDoubt', stat: 'now', atLeast: 1 }],
    },
    {
      atSec: 5.4,
      caption: 'hotel has voted yes, and no decision comes.',
      question: {
        asks: 'What does hotel do?',
        answers: [
          {
            text: 'It commits',
            when: [
              { metric: 'hotel.inDoubt', stat: 'now', atMost: 0 },
              { metric: 'hotel.committed', stat: 'count', fromSec: 5.4, atLeast: 1 },
            ],
          },
          {
            text: 'It aborts',
            when: [
              { metric: 'hotel.inDoubt', stat: 'now', atMost: 0 },
              { metric: 'hotel.committed', stat: 'count', fromSec: 5.4, atMost: 0 },
            ],
          },
          { text: 'It keeps waiting', when: [{ metric: 'hotel.inDoubt', stat: 'now', atLeast: 1 }] },
        ],
      },
      shows: [
        { node: 'coordinator', up: false },
        { metric: 'hotel.inDoubt', stat: 'now', atLeast: 1 },
      ],
    },
    {
      atSec: 13,
      caption: 'hotel waits and keeps its lock. Others who need that row time out.',
      text: 'It is in doubt: the coordinator may have decided either way.',
      look: { nodes: ['hotel'] },
      task: { says: 'Restart the coordinator.', does: 'restart coordinator' },
      shows: [
        { metric: 'hotel.lockTimeouts', stat: 'count', fromSec: 5, atMost: 16, atLeast: 16 },
        { metric: 'hotel.blocked', stat: 'now', atLeast: 1 },
      ],
    },
    {
      atSec: 18,
      caption: 'The coordinator is back, and the wait is over. No trip is half booked.',
      text: 'The trade-off of atomicity: one crash can block every database that has voted.',
      shows: [
        { metric: 'hotel.blocked', stat: 'now', atMost: 0 },
        { promise: 'all-or-none', held: true },
      ],
    },
  ],
};
