import type { Fact, Guide } from '../../../scenario/formats/guides/guide';

const answered = (fromSec: number, bounds: { atLeast?: number; atMost?: number }): Fact => ({
  metric: 'customers.requests.completed',
  over: ['customers.requests.arrived'],
  stat: 'count',
  fromSec,
  ...bounds,
});
const well = (fromSec: number): Fact => answered(fromSec, { atLeast: 0.9 });
/** About a third of the tasks get their answer before the queue is too long. */
const stuck = (fromSec: number): Fact => answered(fromSec, { atLeast: 0.1, atMost: 0.6 });
const crowded: Fact = { metric: 'spanner.queueLength', stat: 'now', atLeast: 10 };

const CURE = ['23s set tasks.loadsPerSec 3', '24s join multi-region'];

export const guide: Guide = {
  id: 'tour',
  title: 'A crash loop, then a thundering herd',
  stops: [
    {
      atSec: 4,
      clock: 'before 10:45 am PDT',
      caption:
        'Service Control checks each API request. Its processes, called tasks, read their policies from the database Spanner.',
      text: 'The report says that new code for quota checks had been rolled out since 29 May. No policy had used its faulty path yet.',
      look: { chart: 'tasks' },
      task: { says: 'Insert the bad policy', does: 'set tasks.crashesOnLoad true' },
      pace: 1.5,
      shows: [well(0), { metric: 'spanner.queueLength', stat: 'mean', atMost: 0.1 }],
    },
    {
      atSec: 13.1,
      clock: 'about 10:45 am PDT',
      caption:
        'A policy with blank fields crashes each task that reads it. The task restarts, reads it, and crashes again.',
      text: 'Google had a red button: a switch that turns the faulty code path off.',
      look: { chart: 'tasks' },
      task: { says: 'Press the red button', does: 'set tasks.crashesOnLoad false' },
      inputs: ['13.2s heal'],
      pace: 0.25,
      shows: [answered(11, { atMost: 0 }), { metric: 'spanner.queueLength', stat: 'mean', atMost: 0.5 }],
    },
    {
      atSec: 14,
      clock: 'within 40 minutes',
      caption: 'The red button is pressed, and the tasks come back up.',
      look: { chart: 'tasks' },
      question: {
        asks: 'Does the region recover by itself?',
        answers: [
          { text: 'Yes, all tasks serve soon', when: [well(16)] },
          { text: 'Only some tasks serve', when: [stuck(16)] },
          { text: 'No task serves', when: [answered(16, { atMost: 0 })] },
        ],
      },
      pace: 1.5,
      shows: [crowded, { node: 't1', up: true }, { node: 't24', up: true }],
    },
    {
      atSec: 22,
      clock: 'after the red button',
      caption: 'You are on call. The faulty code is switched off, but many requests still fail.',
      text: 'At Google the smaller regions recovered first. Some larger ones, such as us-central-1, took longer.',
      look: { chart: 'tasks' },
      question: {
        asks: 'What keeps the outage going?',
        answers: [
          { text: 'Some tasks still crash on the bad policy', when: [{ isRight: false }] },
          { text: 'Serving tasks overload the database', when: [{ isRight: false }] },
          { text: 'Starting tasks overload the database', when: [{ isRight: true }] },
          { text: 'The database returns damaged policies', when: [{ isRight: false }] },
        ],
      },
      cure: { loadsPerSec: 'Throttle, move load' },
      onCall: {
        symptoms: ['API requests get errors', 'Only some tasks serve'],
        explains:
          'All tasks started at once, and each must first read its policies. Spanner responds too late, and the tasks retry without backoff: a thundering herd.',
        untilSec: 46,
        over: [{ ...well(42), says: 'at least 9 of 10 requests succeed' }],
        acts: [
          {
            title: 'Restart all tasks',
            inputs: Array.from({ length: 24 }, (_, i) => `23s..24s crash t${i + 1}`),
            says: 'The tasks that served lose their policies and join the herd. The database is still busy, so even fewer tasks get a response in time.',
            ends: false,
            shows: [answered(26, { atMost: 0.2 }), crowded],
          },
          {
            title: 'Throttle starts, and move load',
            inputs: CURE,
            says: 'The tasks now start a few at a time, and a second database takes half of the reads. The queue empties, and each task gets its policies in time.',
            inReport:
              'Google throttled the creation of tasks, and routed traffic to multi-regional databases.',
            ends: true,
            shows: [{ metric: 'spanner.queueLength', stat: 'now', atMost: 2 }],
          },
          {
            title: 'Shed half of the customer traffic',
            inputs: ['23s set customers.ratePerSec 7.5'],
            says: 'The load on the database comes from tasks that start, and not from customers. So the queue stays full.',
            ends: false,
            shows: [crowded, stuck(30)],
          },
          {
            title: 'Add randomised backoff',
            inputs: ['23s set tasks.loadBacksOff true'],
            says: 'Each task waits a longer, random time between its attempts: randomised backoff. The queue slowly empties. In a real system, new code must first reach every task.',
            ends: true,
            shows: [{ metric: 'spanner.queueLength', stat: 'now', atMost: 3 }],
          },
        ],
      },
      inputs: CURE,
      pace: 3,
      shows: [stuck(16), crowded],
    },
    {
      atSec: 46,
      clock: 'resolved within about 2 h 40 min',
      caption:
        'Google throttled the creation of tasks, and moved load to multi-regional databases. The tasks here have started a few at a time, and all serve.',
      text: 'Google then promised randomised exponential backoff, checks that fail open, feature flags, and replication of global data in steps.',
      look: { chart: 'tasks' },
      shows: [well(40), { metric: 'multi-region.requests.completed', stat: 'count', atLeast: 12 }],
    },
  ],
};
