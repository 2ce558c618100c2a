import type { Shown, StoryFigure } from '../../scenario/lab/story-figure';
import {
  SERVERS,
  clientsOf,
  servers,
  system,
  FAILED,
  LATENCY,
  LEAST_CONNECTIONS,
  TWO_CHOICES,
  BROKEN,
  reportsEvery,
  shareOf,
  succeeded,
  failed,
  slowest,
  queuedAt,
  sentTo,
  longestQueue,
  flow,
  flowWithReports,
  withPlainCopy,
  failuresOf,
  failuresChart,
} from './figure-parts';

const inBoth = (input: (id: string) => string): string[] => ['s2', 'plain-s2'].map(input);

/** Our failures stay few, and those of round robin keep coming. */
const failures = (status: string, ours: number, plain: number): Shown[] => [
  { metric: `clients.requests.${status}`, stat: 'count', atMost: ours },
  { metric: `plain-clients.requests.${status}`, stat: 'count', atLeast: plain },
  { metric: `plain-clients.requests.${status}`, stat: 'count', fromSec: 27, atLeast: 3 },
];

export const figures: readonly StoryFigure[] = [
  {
    id: 'one-server',
    alt: 'One server with two workers gets one request a second. Both workers are busy, and its queue is empty.',
    system: { nodes: [clientsOf('s1'), servers[0]], links: [{ between: ['clients', 's1'], latencyMs: 800 }] },
    toSec: 12,
    stillSec: 8.3,
    control: {
      is: 'slider',
      label: 'Requests a second',
      options: [1, 2, 3].map((rate) => ({
        label: String(rate),
        knobs: { 'clients.ratePerSec': rate },
        shows: [{ metric: 's1.queueLength', stat: 'now', atLeast: 10 * (rate - 1), atMost: 11 * (rate - 1) }],
      })),
    },
    counters: [succeeded, queuedAt('s1', 'in the queue'), slowest],
    parts: [
      {
        is: 'flow',
        height: 110,
        phoneHeight: 170,
        places: [
          { id: 'clients', label: 'Clients', at: [0, 0.5] },
          { id: 's1', label: 'Server', at: [1, 0.5], workers: 2, queue: 20, phoneWidth: 110 },
        ],
      },
    ],
  },
  {
    id: 'round-robin',
    alt: 'A balancer sends requests to four servers in turn. The slow server s3 still gets a quarter of them, and its queue grows.',
    system,
    toSec: 16,
    stillSec: 15.2,
    control: {
      is: 'button',
      label: 'Make s3 slow',
      inputs: ['0s slow s3 5'],
      atSec: 3,
      undo: { label: 'Repair s3', inputs: ['0s heal'] },
      shows: [
        { ...shareOf('s3'), atLeast: 0.23, atMost: 0.27 },
        { metric: 's3.queueLength', stat: 'now', atLeast: 6 },
        { metric: 's1.queueLength', stat: 'mean', atMost: 0 },
        { metric: FAILED, stat: 'count', atMost: 0 },
      ],
      showsWithout: SERVERS.map((id) => ({ metric: `${id}.queueLength`, stat: 'mean', atMost: 0 })),
    },
    counters: [sentTo('s3'), queuedAt('s3')],
    parts: [flow(false)],
  },
  {
    id: 'least-connections',
    alt: 'The balancer counts the requests in flight at each server. The slow server s3 gets few, and no long queue forms.',
    system,
    inputs: ['0s slow s3 5'],
    toSec: 16,
    stillSec: 15.2,
    control: {
      is: 'choice',
      label: 'Strategy',
      initial: 1,
      options: [
        { label: 'Round robin', shows: [{ metric: 's3.queueLength', stat: 'now', atLeast: 6 }] },
        {
          label: 'Least connections',
          knobs: LEAST_CONNECTIONS,
          shows: [
            { ...shareOf('s3'), atLeast: 0.07, atMost: 0.13 },
            { metric: 's3.queueLength', stat: 'now', atMost: 1 },
          ],
        },
      ],
    },
    counters: [sentTo('s3'), queuedAt('s3')],
    parts: [flow(true)],
  },
  {
    id: 'stale',
    alt: 'With a load report every five seconds, all requests go to the server that was least busy. Its queue is long, and others are idle.',
    system,
    knobs: LEAST_CONNECTIONS,
    fromSec: 10,
    toSec: 30,
    stillSec: 25.2,
    pace: 1.25,
    control: {
      is: 'slider',
      label: 'A report every',
      initial: 2,
      options: [
        { label: '1 s', knobs: reportsEvery(1), shows: [{ metric: LATENCY, stat: 'p99', atMost: 8000 }] },
        { label: '3 s', knobs: reportsEvery(3), shows: [{ metric: LATENCY, stat: 'p99', atLeast: 8000 }] },
        { label: '5 s', knobs: reportsEvery(5), shows: [{ metric: LATENCY, stat: 'p99', atLeast: 12_000 }] },
      ],
    },
    counters: [longestQueue, slowest],
    parts: [flowWithReports],
  },
  {
    id: 'two-choices',
    alt: 'With the same old reports, the better of two random servers gets each request. Two servers are marked as the winner and the loser of the last draw, and the queues stay short.',
    system,
    knobs: reportsEvery(5),
    fromSec: 10,
    toSec: 30,
    stillSec: 25.3,
    pace: 0.7,
    control: {
      is: 'choice',
      label: 'Pick the best of',
      initial: 1,
      options: [
        {
          label: 'All four',
          knobs: LEAST_CONNECTIONS,
          shows: [{ metric: LATENCY, stat: 'p99', atLeast: 12_000 }],
        },
        {
          label: 'Two at random',
          knobs: TWO_CHOICES,
          shows: [{ metric: LATENCY, stat: 'p99', atMost: 7000 }],
        },
      ],
    },
    counters: [longestQueue, slowest],
    parts: [flowWithReports],
  },
  {
    id: 'health-checks',
    alt: 'Server s2 has crashed. After three unanswered health checks the balancer marks it unhealthy and uses the other three.',
    system,
    knobs: { 'lb.serverTimeoutMs': 4000 },
    inputs: ['1.8s crash s2'],
    toSec: 17,
    stillSec: 12.2,
    control: {
      is: 'choice',
      label: 'Check',
      initial: 2,
      options: [
        {
          label: 'Never',
          shows: [{ metric: FAILED, stat: 'count', fromSec: 20, atSec: 40, atLeast: 15, atMost: 15 }],
        },
        {
          label: 'Every 3 s',
          knobs: { 'lb.probes': true, 'lb.probeIntervalMs': 3000 },
          shows: [{ metric: FAILED, stat: 'count', atLeast: 7, atMost: 7 }],
        },
        {
          label: 'Every second',
          knobs: { 'lb.probes': true },
          shows: [
            { metric: 'lb.healthyServers', stat: 'now', atSec: 4.5, atLeast: 4 },
            { metric: 'lb.healthyServers', stat: 'now', atSec: 5, atMost: 3 },
            { metric: FAILED, stat: 'count', atLeast: 3, atMost: 3 },
          ],
        },
      ],
    },
    counters: [succeeded, failed],
    parts: [flow(true)],
  },
  {
    id: 'black-hole',
    alt: 'Server s2 answers every request with an error at once. It passes its health checks, and round robin sends it a quarter of all requests.',
    system,
    knobs: { ...BROKEN, 'lb.probes': true },
    toSec: 16,
    stillSec: 14.9,
    control: {
      is: 'choice',
      label: 'Strategy',
      options: [
        { label: 'Round robin', shows: [{ ...shareOf('s2'), atLeast: 0.23, atMost: 0.27 }] },
        {
          label: 'Least connections',
          knobs: LEAST_CONNECTIONS,
          shows: [
            { ...shareOf('s2'), atLeast: 0.4, atMost: 0.5 },
            { metric: 'lb.healthyServers', stat: 'mean', atLeast: 3.999 },
          ],
        },
      ],
    },
    counters: [sentTo('s2'), succeeded, failed],
    parts: [flow(true)],
  },
  {
    id: 'ejection',
    alt: 'After five errors in a row the balancer has ejected s2, and no further request fails.',
    system,
    knobs: { ...BROKEN, ...LEAST_CONNECTIONS, 'lb.probes': true },
    toSec: 16,
    stillSec: 15.3,
    control: {
      is: 'choice',
      label: 'Outlier ejection',
      initial: 1,
      options: [
        { label: 'Off', shows: [{ metric: FAILED, stat: 'count', atLeast: 17 }] },
        {
          label: 'On',
          knobs: { 'lb.ejection': true },
          shows: [
            { metric: FAILED, stat: 'count', atLeast: 5, atMost: 7 },
            { metric: FAILED, stat: 'count', fromSec: 8, atMost: 0 },
          ],
        },
      ],
    },
    counters: [sentTo('s2'), succeeded, failed],
    parts: [flow(true)],
  },
  {
    id: 'together',
    alt: 'A balancer with all three defences has ejected a server that fails fast. Its failures have stopped, while those of round robin alone keep rising.',
    system: withPlainCopy,
    knobs: {
      ...TWO_CHOICES,
      'clients.ratePerSec': 2.5,
      'plain-clients.ratePerSec': 2.5,
      'lb.probes': true,
      'lb.ejection': true,
      'lb.serverTimeoutMs': 10_000,
      'plain-lb.serverTimeoutMs': 10_000,
    },
    toSec: 32,
    stillSec: 31.3,
    pace: 1.5,
    control: {
      is: 'choice',
      label: 'Server s2',
      initial: 2,
      options: [
        {
          label: 'Slows down',
          inputs: inBoth((id) => `2s slow ${id} 3`),
          shows: [{ ...shareOf('s2'), fromSec: 4, atMost: 0.2 }, ...failures('timedOut', 3, 6)],
        },
        { label: 'Crashes', inputs: inBoth((id) => `2s crash ${id}`), shows: failures('timedOut', 5, 12) },
        {
          label: 'Fails fast',
          inputs: [
            ...inBoth((id) => `2s set ${id}.failsFast true`),
            ...inBoth((id) => `2s set ${id}.failureRatio 1`),
          ],
          shows: failures('failed', 7, 17),
        },
      ],
    },
    counters: [
      { ...failuresOf('clients'), says: 'failed with ours', colour: 'calm' },
      { ...failuresOf('plain-clients'), says: 'with round robin', colour: 'bad' },
    ],
    parts: [{ ...flow(true), messages: { probe: null } }, failuresChart],
  },
];
