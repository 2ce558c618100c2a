import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'Accepted is not counted',
  stops: [
    {
      run: {},
      atSec: 10,
      caption: 'Votes go into a log with three partitions. Each has its own consumer, a tally.',
      text: 'Gateways and intake accept a vote; tallies, store and display count and show it. The log has two servers, its brokers, and a controller that watches them.',
      pace: 0.1,
      task: { says: 'Send 100 times the votes for five seconds.', does: 'spike voters 100x 5s' },
      shows: [{ metric: 'votesWaiting', stat: 'now', atMost: 10 }],
    },
    {
      atSec: 10.4,
      caption: 'The spike has begun. Each tally can count only 100 votes a second.',
      question: {
        asks: 'What happens to the voters?',
        answers: [
          { text: 'Many get an error', when: [{ metric: 'errorsPerSec', stat: 'count', atLeast: 1 }] },
          {
            text: 'They wait for seconds',
            when: [{ metric: 'responseTimeMs', stat: 'p99', fromSec: 11, atLeast: 1000 }],
          },
          {
            text: 'Their latency barely rises',
            when: [
              { metric: 'errorsPerSec', stat: 'count', atMost: 0 },
              { metric: 'responseTimeMs', stat: 'p99', fromSec: 11, atMost: 420 },
            ],
          },
        ],
      },
      shows: [{ metric: 'requests.arrived', stat: 'count', fromSec: 10, atLeast: 300 }],
    },
    {
      atSec: 16,
      caption: 'Each vote was accepted as usual. More than 3000 votes are queued in the log.',
      text: 'A vote is accepted as soon as the log has it. Only the display lags.',
      pace: 3,
      shows: [
        { metric: 'votesWaiting', stat: 'now', atLeast: 3000 },
        { metric: 'errorsPerSec', stat: 'count', atMost: 0 },
      ],
    },
    {
      atSec: 32,
      caption: 'The tallies have caught up, and so has the display.',
      task: { says: 'Crash tally1.', does: 'crash tally1' },
      shows: [{ metric: 'votesWaiting', stat: 'now', atMost: 10 }],
    },
    {
      atSec: 37,
      caption: 'Nobody consumes partition p1. Its votes queue up in the log.',
      text: 'Only tally1 has the snapshot of these counts, so no other tally takes over.',
      task: { says: 'Close the poll.', does: 'do intake close' },
      shows: [
        { node: 'tally1', up: false },
        { metric: 'votesWaiting', stat: 'now', atLeast: 10 },
      ],
    },
    {
      atSec: 41,
      caption: 'The poll is closed, but the result is not final. The display waits for p1.',
      text: 'Every partition ends with a close marker. Its tally must count up to there.',
      task: { says: 'Restart tally1.', does: 'restart tally1' },
      shows: [
        { metric: 'intake.late', stat: 'count', atLeast: 1 },
        { metric: 'display.final', stat: 'now', atMost: 0 },
      ],
    },
    {
      atSec: 45,
      caption: 'Now the result is final. Each voter counts once, in spite of the crash.',
      text: 'tally1 resumed from its snapshot, which holds its counts together with its log offset.',
      shows: [
        { metric: 'display.final', stat: 'now', atLeast: 1 },
        { promise: 'tally-is-exact', held: true },
      ],
    },
  ],
};
