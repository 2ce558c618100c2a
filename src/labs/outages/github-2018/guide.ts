import type { Fact, Guide } from '../../../scenario/formats/guides/guide';

type Bounds = { atLeast?: number; atMost?: number };

/** Users ask for 10 pages a second. Across the country a page holds a worker for 0.85 s, so four workers make under 5. */
const loads = (fromSec: number, bounds: Bounds): Fact => ({
  metric: 'users.requests.completed',
  stat: 'rate',
  fromSec,
  ...bounds,
});
const takes = (fromSec: number, bounds: Bounds): Fact => ({
  metric: 'users.responseTimeMs',
  stat: 'p50',
  fromSec,
  ...bounds,
});
/** Acknowledged writes that a new primary lacks. */
const missing = (fromSec: number, bounds: Bounds): Fact => ({
  metric: 'lostWrites',
  stat: 'count',
  fromSec,
  ...bounds,
});
const leads = (node: string): Fact => ({ node, mode: 'primary' });

const PAUSE = '17.1s set jobs.ratePerSec 0';
const CURE = [PAUSE, '18s do east-db rebuild', '24s do orchestrator failOver'];

export const guide: Guide = {
  id: 'tour',
  title: 'A failover with no way back',
  stops: [
    {
      atSec: 5,
      clock: 'before 22:52 UTC',
      caption:
        'The app and its primary database share a data centre in the East. west-db replicates each write a moment later.',
      text: 'At GitHub, maintenance work isolated the East Coast data centre for 43 seconds.',
      look: { chart: 'pages' },
      task: {
        says: 'Isolate the East.',
        does: 'partition users,jobs,east-app,router,east-db | west-db,orchestrator',
      },
      shows: [leads('east-db'), loads(1, { atLeast: 8 }), takes(1, { atMost: 200 })],
    },
    {
      atSec: 9,
      clock: '22:52 UTC',
      caption:
        'orchestrator cannot reach east-db, and promotes west-db to primary. The app cannot reach west-db, so pages fail.',
      text: 'GitHub’s Orchestrator also moved the primaries to the West Coast, as it was configured to do.',
      look: { chart: 'pages' },
      pace: 0.25,
      task: { says: 'Heal the network.', does: 'heal' },
      // 12 writes a second, for what is left of a lease of 1.2 s.
      shows: [leads('west-db'), missing(0, { atLeast: 5, atMost: 16 })],
    },
    {
      atSec: 10.2,
      clock: '43 seconds later',
      caption: 'The partition has healed, and every machine is up. The app now sends its calls to west-db.',
      look: { chart: 'pages' },
      question: {
        asks: 'Does the site recover?',
        answers: [
          { text: 'Yes, within seconds', when: [loads(13, { atLeast: 8 })] },
          { text: 'No, many pages fail', when: [loads(13, { atLeast: 1, atMost: 6 })] },
          { text: 'No, all pages fail', when: [loads(13, { atMost: 0 })] },
        ],
      },
      shows: [{ metric: 'west-db.writes', stat: 'count', atLeast: 1 }],
    },
    {
      atSec: 17,
      clock: '23:13 UTC',
      caption: 'You are on call. The network is fine, but pages are slow and many fail.',
      look: { chart: 'pages' },
      pace: 2.5,
      question: {
        asks: 'Why does the outage last?',
        answers: [
          { text: 'Users retry, and east-app cannot catch up', when: [{ isRight: false }] },
          { text: 'west-db is overloaded, and east-db lags behind', when: [{ isRight: false }] },
          { text: 'west-db is far away, and east-db has diverged', when: [{ isRight: true }] },
          { text: 'west-db is read-only, and east-db takes the writes', when: [{ isRight: false }] },
        ],
      },
      cure: { 'ratePerSec 0': 'Pause jobs', rebuild: 'Rebuild', failOver: 'Fail back' },
      onCall: {
        symptoms: ['Users get errors', 'All workers are busy'],
        explains:
          'Each page makes five calls across the country, which keeps all workers busy. Each database has writes that the other lacks, so there is no safe way back.',
        untilSec: 31,
        over: [
          { ...loads(27, { atLeast: 8 }), says: 'pages load' },
          { ...takes(27, { atMost: 200 }), says: 'pages are fast' },
          { ...missing(17, { atMost: 0 }), says: 'no more writes are lost' },
        ],
        acts: [
          {
            title: 'Fail back to the East at once',
            inputs: ['17.1s do orchestrator failOverAtOnce'],
            says: 'The site is fast again, but writes are lost. east-db never got the writes that west-db took, so users no longer find what they saved.',
            inReport:
              'GitHub judged this unsafe and did not do it. The report says that the West held over 30 minutes of writes.',
            ends: false,
            // Over 4 writes a second, for 7 s.
            shows: [leads('east-db'), takes(27, { atMost: 200 }), missing(17, { atLeast: 25 })],
          },
          {
            title: 'Pause the background jobs',
            inputs: [PAUSE],
            says: 'The jobs stop writing. But each call of a user still crosses the country, so many pages still fail.',
            inReport:
              'GitHub paused webhooks and Pages builds at 23:19 UTC. The aim was to protect data, not to end the outage.',
            ends: false,
            shows: [
              { metric: 'jobs.requests.arrived', stat: 'count', fromSec: 19, atMost: 0 },
              loads(27, { atMost: 6 }),
            ],
          },
          {
            title: 'Pause jobs, restart east-db, fail back',
            inputs: [PAUSE, '18s kill east-db', '19s heal', '24s do orchestrator failOverAtOnce'],
            says: 'A restart does not fix a diverged log, so the failback must be forced. The site is fast again, but users miss all that west-db took.',
            ends: false,
            // About 4 writes a second, for 14 s.
            shows: [leads('east-db'), takes(27, { atMost: 200 }), missing(17, { atLeast: 50 })],
          },
          {
            title: 'Pause jobs, rebuild east-db, fail back',
            inputs: CURE,
            says: 'east-db sets its own last writes aside, and copies everything from west-db. Only then does it take over, and pages fail for a moment. The calls are short again, and no write of the West is lost.',
            inReport:
              'GitHub restored the East from backups and let it catch up. All primaries were back there at 11:12 UTC the next day.',
            ends: true,
            shows: [leads('east-db')],
          },
          {
            title: 'Give the app more workers',
            inputs: ['17.1s set east-app.workers 12'],
            says: 'In this small model the pages load again. But each still waits for five trips across the country, and east-db still replicates nothing.',
            ends: false,
            shows: [leads('west-db'), loads(27, { atLeast: 8 }), takes(27, { atLeast: 800 })],
          },
        ],
      },
      inputs: CURE,
      shows: [
        leads('west-db'),
        loads(13, { atMost: 6 }),
        { metric: 'east-app.responseTimeMs', stat: 'mean', fromSec: 13, atLeast: 800 },
      ],
    },
    {
      // The cards of the sources count over 10 s, which now lie after the failback.
      atSec: 36,
      clock: '22 October, 11:12 UTC',
      caption:
        'GitHub paused jobs, rebuilt the East and failed back. It kept the logs of the stranded writes.',
      text: 'Service stayed degraded until 23:03 UTC, 24 hours and 11 minutes in all. The report says that no user data was lost. GitHub planned to stop Orchestrator from promoting a primary in another region.',
      look: { chart: 'pages' },
      shows: [
        leads('east-db'),
        loads(27, { atLeast: 8 }),
        takes(27, { atMost: 200 }),
        missing(17, { atMost: 0 }),
      ],
    },
  ],
};
