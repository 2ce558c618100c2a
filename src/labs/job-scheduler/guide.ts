import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'Once, at the right time',
  stops: [
    {
      atSec: 10.9,
      caption: 's1 is leader. It launches each job at its due time.',
      text: 'It keeps renewing its lease: the right to lead for 4 s more. A minute of the schedule passes in a second.',
      look: { nodes: ['s1'] },
      task: { says: 'Crash the leader.', does: 'crash s1' },
      shows: [
        { node: 's1', mode: 'holding' },
        { metric: 'job-store.missed', stat: 'count', atMost: 0 },
      ],
    },
    {
      atSec: 17.9,
      caption: 'For some time there was no leader. The new leader counted the missed runs.',
      text: 'Launch records told it where to resume. It ran only the latest due time of each job. The earlier ones are missed.',
      shows: [
        { node: 's1', up: false },
        { metric: 'job-store.missed', stat: 'count', atLeast: 1 },
        { promise: 'due-times-accounted', held: true },
      ],
    },
    {
      run: { knobs: { 'job-store.night': 'autumn', 'schedulers.byWallClock': true } },
      atSec: 46.9,
      caption: 'We start again, in the night when daylight saving ends. The invoices have run.',
      text: 'This scheduler launches a job whenever the local clock shows its time. At 03:00 the clock goes back one hour.',
      pace: 8,
      question: {
        asks: 'No machine fails. How often do customers get their invoice tonight?',
        answers: [
          { text: 'Once', when: [{ promise: 'one-effect-per-due-time', held: true }] },
          { text: 'Twice', when: [{ metric: 'results.doubles', stat: 'count', atLeast: 1, atMost: 1 }] },
        ],
      },
      shows: [{ promise: 'one-effect-per-due-time', held: true }],
    },
    {
      atSec: 107.9,
      caption: 'The clock showed the same time again, and the invoices ran twice.',
      text: 'In spring the clock skips that time, and they do not run at all.',
      shows: [{ metric: 'results.doubles', stat: 'count', atLeast: 1, atMost: 1 }],
    },
    {
      run: { knobs: { 'job-store.night': 'autumn' } },
      atSec: 107.9,
      caption: 'We start again. Now a daily job is due once a calendar day, so it ran once.',
      text: 'Trade-off: the scheduler must know the rules of the time zone, and keep them up to date.',
      shows: [
        { promise: 'one-effect-per-due-time', held: true },
        { promise: 'due-times-accounted', held: true },
      ],
    },
  ],
};
