import type { Fact, Guide } from '../../../scenario/formats/guides/guide';

/** Half of the servers, with turns that are spread over the time between renewals. */
const CUTS = [2, 4, 6, 7, 9, 11, 14, 16, 18, 19, 21, 23].map((n) => `5.1s cut s${n}<->metadata`);

const answered = (fromSec: number, bounds: { atLeast?: number; atMost?: number }): Fact => ({
  metric: 'customers.requests.completed',
  over: ['customers.requests.arrived'],
  stat: 'count',
  fromSec,
  ...bounds,
});
const well = (fromSec: number): Fact => answered(fromSec, { atLeast: 0.9 });
const down = (fromSec: number): Fact => answered(fromSec, { atMost: 0.2 });
const crowded: Fact = { metric: 'metadata.queueLength', stat: 'now', atLeast: 15 };

const PAUSE = '23s..30s set storage.loadsPaused true';
const CURE = [PAUSE, '28s do operator scaleOut'];

export const guide: Guide = {
  id: 'tour',
  title: 'Retries keep the metadata service down',
  stops: [
    {
      atSec: 5,
      clock: 'before 2:19 am PDT',
      caption:
        'Each storage server renews its membership at the metadata service. Without a response within 1 s, it stops serving.',
      text: 'A membership lists the partitions of a server.',
      look: { chart: 'servers' },
      inputs: CUTS,
      pace: 1,
      shows: [well(0), { metric: 'metadata.queueLength', stat: 'mean', atMost: 0.1 }],
    },
    {
      atSec: 12,
      clock: '2:19 am PDT',
      caption: 'The network isolates half of the servers, and they stop serving.',
      text: 'At AWS, a brief network disruption hit a part of the storage servers.',
      look: { chart: 'servers' },
      task: { says: 'Heal the network', does: 'heal' },
      pace: 0.5,
      shows: [
        answered(10, { atLeast: 0.15, atMost: 0.85 }),
        { metric: 's2.loaded', stat: 'now', atMost: 0 },
        { metric: 's24.loaded', stat: 'now', atLeast: 1 },
      ],
    },
    {
      atSec: 14,
      clock: 'after the brief disruption',
      caption: 'The network works again, and the first of the isolated servers are back.',
      look: { chart: 'servers' },
      question: {
        asks: 'Does the system recover by itself?',
        answers: [
          { text: 'Yes, within seconds', when: [well(19)] },
          { text: 'No, some servers stay out', when: [answered(19, { atLeast: 0.21, atMost: 0.89 })] },
          { text: 'No, all servers drop out', when: [down(19)] },
        ],
      },
      pace: 1.5,
      // That is more than it can answer.
      shows: [
        { metric: 'metadata.requests.arrived', stat: 'rate', fromSec: 12, atLeast: 8 },
        { metric: 's2.loaded', stat: 'now', atLeast: 1 },
      ],
    },
    {
      atSec: 22,
      clock: '2:37 am PDT',
      caption:
        'You are on call. The network is fine, but even servers that were never isolated reject customers.',
      look: { chart: 'servers' },
      question: {
        asks: 'What keeps the outage going?',
        answers: [
          { text: 'Customers retry, and overload the storage servers', when: [{ isRight: false }] },
          { text: 'Renewals time out in a queue that retries keep full', when: [{ isRight: true }] },
          { text: 'Renewals wait in a queue that no worker takes from', when: [{ isRight: false }] },
          { text: 'The servers lost their data, and must first copy it back', when: [{ isRight: false }] },
        ],
      },
      cure: { loadsPaused: 'Pause', scaleOut: 'Add capacity' },
      onCall: {
        symptoms: ['Customers get errors', 'Servers leave service'],
        explains:
          'Memberships had grown, so a response took almost all the time allowed. A short queue now makes renewals late, and each late one is retried every second.',
        untilSec: 42,
        over: [{ ...well(37), says: 'customer requests succeed again' }],
        acts: [
          {
            title: 'Add capacity to metadata',
            inputs: ['23s do operator scaleOut', '28s do operator scaleOut', '33s do operator scaleOut'],
            says: 'Your request for capacity meets the same full queue as the renewals. It fails three times, and no capacity is added.',
            inReport:
              'AWS tried this several times, but the load kept the administrative requests from succeeding.',
            ends: false,
            shows: [down(37), crowded, { node: 'spare1', up: false }],
          },
          {
            title: 'Restart the metadata service',
            inputs: ['23s..24s crash metadata'],
            says: 'The restart empties the queue. But the servers still retry faster than it can respond, so the queue fills again.',
            ends: false,
            shows: [down(37), crowded],
          },
          {
            title: 'Pause renewals, add capacity, resume',
            inputs: CURE,
            says: 'The pause empties the queue, so your request for capacity gets through. The larger service then responds to all servers in time.',
            inReport:
              'At 5:06 am AWS decided to pause the requests. It then added capacity, and resumed the requests.',
            ends: true,
            shows: [{ node: 'spare4', up: true }],
          },
          {
            title: 'Pause renewals, then resume',
            inputs: [PAUSE],
            says: 'The pause empties the queue. Then all servers retry, the capacity is the same, and the queue fills again.',
            ends: false,
            shows: [down(37), crowded],
          },
          {
            title: 'Allow 6 s for a renewal',
            inputs: ['23s set storage.loadTimeoutMs 6000'],
            says: 'The servers now wait long enough for their responses, so the retries stop. This needs a new setting on every storage server.',
            ends: true,
            shows: [{ metric: 'metadata.servedLate', stat: 'count', fromSec: 32, atMost: 0 }],
          },
        ],
      },
      inputs: CURE,
      pace: 3,
      shows: [down(19), crowded, { metric: 's24.loaded', stat: 'now', atMost: 0 }],
    },
    {
      atSec: 44,
      clock: '5:06 to 7:10 am PDT',
      caption:
        'AWS paused the requests to the metadata service. Only then could it add capacity, and resume the requests.',
      text: 'Afterwards AWS announced stricter monitoring, fewer membership requests with more time for each, and many metadata services that each serve a part of the fleet.',
      look: { chart: 'servers' },
      shows: [well(35), { node: 'spare4', up: true }],
    },
  ],
};
