import type { Lab } from '../../scenario/lab/types';
import type { ScenarioNode } from '../../scenario/system/types';
import { experiments, JOB_ALONE, THEORY, WAVES } from './experiments';

/** The capacity of one small server is the unit: eight requests per second. */
const SERVER = { serviceTimeMs: 125, serviceShape: 'exponential', queueCapacity: 8, store: 'sessions' };

/** Eight small servers, of which four are present at the start: together they are as fast as the big one. */
const servers: ScenarioNode[] = Array.from({ length: 8 }, (_, i) => ({
  id: `s${i + 1}`,
  kind: 'session-server',
  group: 'servers',
  present: i < 4,
  at: [620, (i + 1) * 142],
  params: SERVER,
}));

export const lab: Lab = {
  invitation: {
    is: 'Traffic is mirrored, to compare: to one big server, and to four small ones behind lb.',
    try: 'Crash the big one, later a small one, and compare the losses.',
  },
  firstBreak: 'crash big',
  opening: {
    cards: ['clients', 'lb', 'servers', 'sessions'],
    columns: [1, 1, 1, 1],
    opened: [
      { id: 'clients', wide: 0.72 },
      { id: 'servers', shows: ['logins'], isSpare: true },
      { id: 'sessions', shows: ['logins'], isSpare: true },
    ],
  },
  scenario: {
    version: 2,
    title: 'Scaling',
    seed: 7,
    pace: 1,
    nodes: [
      {
        id: 'clients',
        kind: 'session-clients',
        at: [0, 284],
        // The experiments and the tour compare the two systems under the same requests.
        params: { to: 'lb', alsoTo: 'big', mirrors: true, ratePerSec: 14, clients: 60 },
      },
      {
        id: 'big',
        kind: 'session-server',
        at: [620, 0],
        params: { ...SERVER, speed: 4, queueCapacity: 32 },
      },
      {
        id: 'lb',
        kind: 'balancer',
        at: [300, 355],
        params: {
          servers: 'servers',
          strategy: 'leastConnections',
          serverTimeoutMs: 10_000,
        },
      },
      ...servers,
      {
        id: 'sessions',
        kind: 'database',
        at: [940, 284],
        params: {
          workers: 4,
          serviceTimeMs: 2,
          writeTimeMs: 2,
          serviceShape: 'constant',
          queueCapacity: 100,
        },
      },
      {
        id: 'autoscaler',
        kind: 'autoscaler',
        at: [300, 568],
        params: {
          rule: 'utilisation',
          balancer: 'lb',
          group: 'servers',
          min: 4,
          extra: 4,
          bootMs: 3000,
          lookEveryMs: 500,
          averageMs: 6000,
          coolDownMs: 12_000,
        },
      },
      {
        id: 'job',
        kind: 'batch-job',
        at: [0, 0],
        params: { to: 'lb', alsoTo: 'big', workSec: 8 },
      },
      {
        id: 'bill',
        kind: 'cost-meter',
        at: [0, 568],
        params: { first: 'servers', firstPrice: 10, second: 'big', secondPrice: 40 },
      },
    ],
    links: [
      { between: ['clients', 'lb'], latencyMs: 80 },
      { between: ['clients', 'big'], latencyMs: 160 },
      ...servers.map(({ id }) => ({ between: ['lb', id] as const, latencyMs: 80 })),
      ...[...servers.map(({ id }) => id), 'big'].map((id) => ({
        between: [id, 'sessions'] as const,
        latencyMs: 40,
      })),
      { between: ['autoscaler', 'lb'], latencyMs: 40 },
      { between: ['job', 'lb'], latencyMs: 40 },
      { between: ['job', 'big'], latencyMs: 40 },
    ],
  },
  network: {
    spans: [
      ['clients', 'lb', 'user'],
      ['clients', 'big', 'user'],
      ['lb', 'servers', 'zone'],
      ['servers', 'sessions', 'zone'],
      ['big', 'sessions', 'zone'],
      ['autoscaler', 'lb', 'zone'],
      ['job', 'lb', 'zone'],
      ['job', 'big', 'zone'],
    ],
  },
  knobs: [
    { target: 'clients.ratePerSec', range: [0, 400], section: 'Traffic' },
    {
      target: 'clients.to',
      title: 'Main system',
      section: 'Traffic',
      options: [
        { value: 'lb', title: 'small servers', help: 'requests go through the load balancer' },
        { value: 'big', title: 'big server', help: 'requests go straight to one machine' },
      ],
    },
    { target: 'clients.mirrors', title: 'Mirror traffic to the big server', section: 'Traffic' },
    { target: 'clients.shape', section: 'Traffic' },
    { target: 'clients.peak', range: [1, 10], section: 'Traffic' },
    { target: 'clients.periodSec', section: 'Traffic' },
    { target: 'clients.clients', range: [1, 10_000], section: 'Traffic' },
    { target: 'clients.timeoutMs', section: 'Traffic' },
    { target: 'big.speed', title: 'Big server speed', range: [1, 64], section: 'Servers' },
    { target: 'servers.present', title: 'Small servers', section: 'Servers' },
    { target: 'servers.speed', title: 'Small server speed', range: [0.5, 16], section: 'Servers' },
    { target: 'servers.serviceTimeMs', title: 'Service time, small', range: [1, 5000], section: 'Servers' },
    {
      target: 'big.serviceTimeMs',
      title: 'Service time at speed 1, big',
      range: [1, 5000],
      section: 'Servers',
    },
    { target: 'lb.strategy', section: 'Servers' },
    { target: 'lb.atOnce', range: [0, 100], section: 'Servers' },
    { target: 'servers.inMemory', title: 'In-memory sessions (small servers)', section: 'Sessions' },
    { target: 'big.inMemory', title: 'In-memory sessions (big server)', section: 'Sessions' },
    { target: 'servers.storeTimeoutMs', section: 'Sessions' },
    { target: 'autoscaler.on', section: 'Autoscaling' },
    { target: 'autoscaler.target', section: 'Autoscaling' },
    { target: 'autoscaler.coolDownMs', range: [0, 60_000], section: 'Autoscaling' },
    { target: 'autoscaler.addWaitMs', range: [-1, 60_000], section: 'Autoscaling' },
    { target: 'autoscaler.removeWaitMs', range: [-1, 60_000], section: 'Autoscaling' },
    { target: 'autoscaler.bootMs', range: [0, 300_000], section: 'Autoscaling' },
    { target: 'autoscaler.averageMs', range: [0, 60_000], section: 'Autoscaling' },
    { target: 'autoscaler.min', range: [1, 8], section: 'Autoscaling' },
    { target: 'autoscaler.extra', range: [0, 7], section: 'Autoscaling' },
    { target: 'job.workSec', range: [1, 3600], section: 'Batch job' },
    { target: 'job.serialRatio', section: 'Batch job' },
    { target: 'job.exchangeRatio', range: [0, 0.5], section: 'Batch job' },
    { target: 'job.skipsBarrier', section: 'Batch job' },
    { target: 'bill.firstPrice', title: 'Price of a small server', range: [0, 1000], section: 'Cost' },
    { target: 'bill.secondPrice', title: 'Price of the big server', range: [0, 10_000], section: 'Cost' },
  ],
  presets: [
    {
      id: 'theory',
      title: 'One queue, as in the textbook',
      help: 'Four small servers with one shared queue, and a server that is four times as fast, at 80 % utilisation. Links have no delay, and queues have no limit.',
      knobs: { ...THEORY, 'clients.ratePerSec': 25.6, 'lb.atOnce': 1 },
    },
    {
      id: 'waves',
      title: 'A day in two minutes',
      help: 'Traffic rises and falls in waves, and the number of small servers follows it.',
      knobs: WAVES,
    },
    {
      id: 'job',
      title: 'Only the job',
      help: 'No traffic and no delay on links. Run the job and compare its speed on different numbers of servers.',
      knobs: JOB_ALONE,
    },
  ],
  successes: 'of all servers',
  charts: [
    {
      id: 'response-time',
      title: 'p95 latency by system',
      unit: 'ms',
      help: 'Time from a client’s request to its successful response, including links, queues and the read of the session. With mirrored traffic, both systems get the same requests.',
      scale: 'log',
      series: [
        { label: 'mirror (big)', metric: 'clients.otherTimeMs', stat: 'p95', colour: 'warn' },
        { label: 'main', metric: 'clients.timeMs', stat: 'p95', colour: 'calm' },
      ],
    },
    {
      id: 'answers',
      title: 'Throughput by system',
      unit: '/s',
      help: 'Successful requests per second in each system.',
      series: [
        { label: 'mirror (big)', metric: 'clients.otherAnswers', stat: 'rate', colour: 'warn' },
        { label: 'main', metric: 'clients.answers', stat: 'rate', colour: 'calm' },
      ],
    },
    {
      id: 'trouble',
      title: 'Errors, lost sessions',
      unit: '/s',
      help: 'Failed requests, and clients that were logged in and lost their session.',
      series: [
        { label: 'errors, mirror', metric: 'clients.otherErrors', stat: 'rate', colour: 'warn' },
        { label: 'errors, main', metric: 'clients.errors', stat: 'rate', colour: 'calm' },
        {
          label: 'logged out',
          metric: ['clients.sessionsLost', 'clients.otherSessionsLost'],
          stat: 'rate',
          colour: 'bad',
        },
      ],
    },
    {
      id: 'fleet',
      title: 'Small servers',
      unit: '',
      help: 'Number of small servers that are running, and how many of them are busy.',
      series: [
        { label: 'running', metric: 'autoscaler.consumers', stat: 'last', colour: 'calm' },
        {
          label: 'busy',
          metric: servers.map(({ id }) => `${id}.busyWorkers`),
          stat: 'mean',
          colour: 'muted',
        },
      ],
    },
    {
      id: 'cost',
      title: 'Cost',
      unit: '¢/h',
      help: 'Cost per hour of the machines that are running.',
      series: [
        { label: 'big', metric: 'bill.secondCost', stat: 'mean', colour: 'warn' },
        { label: 'small', metric: 'bill.firstCost', stat: 'mean', colour: 'calm' },
      ],
    },
    {
      id: 'speed-up',
      title: 'Speed-up of the job',
      unit: '×',
      help: 'Speed of the last batch job, compared with one small server. It is empty until the first job has ended.',
      series: [
        { label: 'big', metric: 'job.otherSpeedUp', stat: 'last', colour: 'warn' },
        { label: 'small', metric: 'job.speedUp', stat: 'last', colour: 'calm' },
      ],
    },
  ],
  mainKnobs: ['clients.ratePerSec', 'lb.strategy', 'big.speed', 'autoscaler.target'],
  views: ['space-time'],
  invariants: ['sessions-kept', 'parts-in-order'],
  outcomes: [
    {
      id: 'all-places-taken',
      title: 'The autoscaler is at its limit',
      help: 'All eight small servers are running, and the autoscaler cannot add another one.',
      when: { metric: 'autoscaler.consumers', above: 7 },
      untilSec: 40,
    },
    {
      id: 'small-ones-fail',
      title: 'An outage of the small servers',
      help: 'For two seconds the small servers serve almost no request.',
      when: { metric: 'clients.answers', below: 1, overSec: 2 },
    },
  ],
  experiments,
  code: [
    { title: 'Server', file: 'nodes/scaling/session-server/index.ts', functions: ['findSession', 'serve'] },
    {
      title: 'Scaling by utilisation',
      file: 'patterns/autoscaling/utilisation.ts',
      functions: ['desiredReplicas'],
    },
    { title: 'Scaling out and in', file: 'patterns/autoscaling/change.ts' },
    { title: 'Phases of the job', file: 'patterns/batch-job/phases.ts' },
    { title: 'Universal scalability law', file: 'patterns/batch-job/law.ts' },
    { title: 'One queue for all servers', file: 'nodes/balancing/balancer/waiting.ts' },
  ],
};
