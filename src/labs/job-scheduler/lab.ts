import type { Lab } from '../../scenario/lab/types';
import type { ScenarioNode } from '../../scenario/system/types';
import { withSpares } from '../spares';
import { capacity } from './capacity';
import { experiments } from './experiments';

const schedulers = [1, 2, 3].map((n): ScenarioNode => ({
  id: `s${n}`,
  kind: 'scheduler',
  group: 'schedulers',
  at: [285, (n - 1) * 170],
  params: {
    locks: 'lease',
    store: 'job-store',
    queue: 'queue',
    storage: 'results',
    ttlMs: 4000,
    trustMs: 3000,
    renewMs: 500,
    retryMs: 500,
    // So s1 leads first with every seed, and the experiments can name it.
    startMs: n === 1 ? 0 : 600,
  },
}));

const workers = [1, 2, 3].map((n): ScenarioNode => ({
  id: `w${n}`,
  kind: 'consumer',
  group: 'workers',
  at: [570, n * 140],
  params: {
    queue: 'queue',
    ledger: 'results',
    passesOn: true,
    workers: 8,
    askEveryMs: 500,
    serviceTimeMs: 300,
    serviceShape: 'constant',
  },
}));

const linksOf = (nodes: readonly ScenarioNode[], others: readonly string[]) =>
  others.flatMap((other) => nodes.map(({ id }) => ({ between: [id, other] as const, latencyMs: 50 })));

export const lab: Lab = {
  invitation: {
    is: 'Only the leader launches jobs. It keeps renewing its lease: the right to lead for 4 s more.',
    try: 'Crash the leader and see which runs are missed.',
  },
  firstBreak: 'crash s1',
  firstBreakRole: 'leader',
  scenario: withSpares('workers', ['w4', 'w5'], {
    version: 2,
    title: 'Job scheduler',
    seed: 1,
    pace: 1,
    nodes: [
      { id: 'lease', kind: 'lock-service', at: [0, 85], params: { showsLease: true } },
      ...schedulers,
      { id: 'job-store', kind: 'job-store', at: [0, 255], params: { workers: 32, queueCapacity: 2000 } },
      {
        id: 'queue',
        kind: 'queue',
        at: [570, 0],
        params: {
          consumers: 'workers',
          visibilityTimeoutMs: 2000,
          maxAttempts: 1000,
          backoffMs: 0,
          hidesDelivery: true,
        },
      },
      ...workers,
      { id: 'results', kind: 'result-storage', at: [570, 700] },
      {
        id: 'users',
        kind: 'traffic-source',
        at: [0, 700],
        params: { to: 'results', ratePerSec: 12, clients: 20, keys: 1, keySkew: 0, timeoutMs: 2000 },
      },
    ],
    links: [
      ...linksOf(schedulers, ['lease', 'job-store', 'queue', 'results']),
      ...workers.map(({ id }) => ({ between: ['queue', id] as const, latencyMs: 50 })),
      ...linksOf(workers, ['results']),
      { between: ['users', 'results'], latencyMs: 50 },
    ],
  }),
  network: {
    spans: [
      ['users', 'results', 'user'],
      ['schedulers', 'lease', 'zone'],
      ['schedulers', 'job-store', 'zone'],
      ['schedulers', 'queue', 'zone'],
      ['schedulers', 'results', 'zone'],
      ['queue', 'workers', 'zone'],
      ['workers', 'results', 'zone'],
    ],
  },
  knobs: [
    { target: 'job-store.night', section: 'Schedule' },
    { target: 'schedulers.catchUp', section: 'Schedule' },
    { target: 'schedulers.overlap', section: 'Schedule' },
    { target: 'job-store.reports', section: 'Schedule' },
    { target: 'job-store.spreads', section: 'Schedule' },
    { target: 'schedulers.prepareMs', range: [0, 800], section: 'Schedule' },
    { target: 'schedulers.ttlMs', range: [500, 60_000], section: 'Leader lease' },
    { target: 'schedulers.trustMs', range: [400, 60_000], section: 'Leader lease' },
    { target: 'schedulers.renewMs', range: [100, 30_000], section: 'Leader lease' },
    { target: 'schedulers.retryMs', range: [100, 30_000], section: 'Leader lease' },
    { target: 'schedulers.byWallClock', section: 'Deliberate bugs' },
    { target: 'schedulers.randomNames', section: 'Deliberate bugs' },
    { target: 'schedulers.guess', section: 'Deliberate bugs' },
    { target: 'results.ignoresTokens', section: 'Deliberate bugs' },
    { target: 'workers.serviceTimeMs', title: 'Run duration', range: [1, 10_000], section: 'Workers' },
    { target: 'workers.workers', title: 'Concurrent runs', range: [1, 32], section: 'Workers' },
    { target: 'queue.visibilityTimeoutMs', range: [100, 60_000], section: 'Workers' },
    { target: 'users.ratePerSec', range: [0, 100], section: 'Traffic' },
  ],
  mainKnobs: [
    'schedulers.catchUp',
    'job-store.night',
    'schedulers.byWallClock',
    'schedulers.randomNames',
    'results.ignoresTokens',
  ],
  charts: [
    {
      id: 'runs',
      title: 'Runs',
      unit: '/s',
      help: 'Runs that completed, and due times without a result. A second is a minute of the schedule.',
      series: [
        { label: 'done', metric: 'results.effects', stat: 'rate', colour: 'good' },
        { label: 'missed', metric: 'job-store.missed', stat: 'rate', colour: 'warn' },
        {
          label: 'skipped or replaced',
          metric: ['job-store.skipped', 'results.replaced'],
          stat: 'rate',
          colour: 'muted',
        },
        { label: 'duplicate', metric: 'results.doubles', stat: 'rate', colour: 'bad' },
      ],
    },
    {
      id: 'age',
      title: 'Age of results',
      unit: 'min',
      help: 'Minutes of the schedule since the results of all jobs were last up to date. From two minutes on, reads are stale.',
      series: [{ label: 'age', metric: 'results.ageMin', stat: 'highest', colour: 'calm' }],
    },
    {
      id: 'delay',
      title: 'Completion delay',
      unit: 'min',
      help: 'Minutes of the schedule from the due time to completion. From one minute on, a run is late.',
      series: [
        { label: 'p50', metric: 'results.delayMin', stat: 'p50', colour: 'calm' },
        { label: 'p99', metric: 'results.delayMin', stat: 'p99', colour: 'warn' },
      ],
    },
    {
      id: 'launches',
      title: 'Launches by scheduler',
      unit: '/s',
      help: 'Launches that the queue has acknowledged to each scheduler. There are none without a leader.',
      series: [{ label: '', metric: 'launches', of: 'schedulers', stat: 'rate' }],
    },
  ],
  successes: 'reads of results',
  waits: { title: 'until a run is done', of: ['results'], unit: 'min' },
  views: ['schedule', 'role-timeline', 'space-time', 'capacity'],
  opening: {
    cards: ['schedulers', 'job-store', 'results', 'users'],
    columns: [1, 3],
    view: { id: 'schedule', share: 0.66 },
  },
  folded: ['workers'],
  parts: [
    {
      of: 'schedulers',
      lab: 'leader-lease',
      knobs: {
        'nodes.ttlMs': 'schedulers.ttlMs',
        'nodes.trustMs': 'schedulers.trustMs',
        'nodes.renewMs': 'schedulers.renewMs',
        'nodes.retryMs': 'schedulers.retryMs',
      },
    },
    {
      of: 'queue',
      lab: 'work-queue',
      knobs: {
        'queue.visibilityTimeoutMs': 'queue.visibilityTimeoutMs',
        'consumers.workers': 'workers.workers',
        'consumers.serviceTimeMs': 'workers.serviceTimeMs',
      },
    },
    { of: 'results', lab: 'distributed-lock', knobs: { 'storage.ignoresTokens': 'results.ignoresTokens' } },
  ],
  capacity,
  invariants: ['one-effect-per-due-time', 'due-times-accounted'],
  experiments,
  code: [
    { title: 'Due times', file: 'patterns/scheduling/schedule.ts', functions: ['nextStep'] },
    { title: 'The time zone', file: 'patterns/scheduling/zone.ts' },
    { title: 'A launch', file: 'nodes/scheduling/scheduler/launching.ts' },
    { title: 'Launch records', file: 'patterns/scheduling/notes.ts' },
    { title: 'Fencing', file: 'patterns/lease/fence.ts' },
  ],
};
