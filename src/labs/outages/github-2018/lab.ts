import type { Lab } from '../../../scenario/lab/types';
import type { ScenarioLink, ScenarioNode } from '../../../scenario/system/types';

/** One way, in ms. */
const [NEAR, FAR] = [1, 80];
const WORK_MS = 40;

function database(id: string, y: number): ScenarioNode {
  return {
    id,
    kind: 'replica',
    group: 'dbs',
    at: [760, y],
    params: {
      group: 'dbs',
      witness: 'orchestrator',
      keepsDiverged: true,
      serviceTimeMs: 2,
      serviceShape: 'constant',
      applyTimeMs: 20,
      applyShape: 'constant',
    },
  };
}

function source(id: string, y: number, ratePerSec: number, firstClient: number): ScenarioNode {
  const params = { to: 'east-app', arrivals: 'even', operation: 'page', writeRatio: 1, timeoutMs: 4000 };
  return { id, kind: 'traffic-source', at: [0, y], params: { ...params, ratePerSec, firstClient } };
}

const link = (from: string, to: string, latencyMs: number): ScenarioLink => ({
  between: [from, to],
  latencyMs,
});

/** A page makes five calls to the primary, one after the other. */
const PAGE = ['read', 'read', 'read', 'read', 'write'].map((operation) => ({
  calls: [{ to: 'router', operation }],
}));

export const lab: Lab = {
  scenario: {
    version: 2,
    title: 'GitHub, 21 October 2018',
    seed: 1,
    pace: 1,
    nodes: [
      source('users', 0, 10, 0),
      source('jobs', 240, 2, 1000),
      {
        id: 'east-app',
        kind: 'service',
        at: [250, 120],
        params: { workers: 4, queueCapacity: 0, serviceTimeMs: WORK_MS },
        operations: { page: [{ steps: [{ workMs: WORK_MS }, ...PAGE] }] },
      },
      {
        id: 'router',
        kind: 'replica-router',
        at: [500, 120],
        params: { replicas: 'dbs', readsFrom: 'primary' },
      },
      database('east-db', 0),
      database('west-db', 240),
      {
        id: 'orchestrator',
        kind: 'failover-witness',
        at: [1020, 120],
        params: { replicas: 'dbs', leaseMs: 1200 },
      },
    ],
    links: [
      link('users', 'east-app', 10),
      link('jobs', 'east-app', NEAR),
      link('east-app', 'router', 0),
      link('router', 'east-db', NEAR),
      link('router', 'west-db', FAR),
      link('east-db', 'west-db', FAR),
      link('orchestrator', 'east-db', 10),
      link('orchestrator', 'west-db', 10),
    ],
  },
  opening: {
    cards: ['users', 'jobs', 'east-app', 'east-db', 'west-db', 'orchestrator'],
    columns: [2, 2, 2],
    // The arrow of the copies stands for this link.
    unused: [['east-db', 'west-db']],
    opened: [
      { id: 'east-app', shows: ['replica:callers'], apart: 220, below: 44 },
      { id: 'east-db', shows: ['fork'], apart: 220 },
      { id: 'west-db', shows: ['fork'], wide: 0.6 },
    ],
  },
  names: { words: { 'east-db': 'in the same data centre|nearby', 'west-db': 'across the country|far away' } },
  knobs: [
    { target: 'east-app.workers', range: [1, 32] },
    { target: 'jobs.ratePerSec', title: 'Background jobs', range: [0, 20] },
    { target: 'orchestrator.leaseMs', range: [500, 20_000] },
    { target: 'orchestrator.failover' },
    { target: 'dbs.keepsDiverged' },
  ],
  charts: [
    {
      id: 'pages',
      title: 'Page requests',
      unit: '/s',
      top: 12,
      help: 'Pages that load, and pages that fail.',
      series: [
        { label: 'loaded', metric: 'users.requests.completed', stat: 'rate', colour: 'calm' },
        {
          label: 'failed',
          metric: ['users.requests.rejected', 'users.requests.failed', 'users.requests.timedOut'],
          stat: 'rate',
          colour: 'bad',
        },
      ],
    },
    {
      id: 'time',
      title: 'Page latency',
      unit: 'ms',
      help: 'The median latency of a user’s request.',
      series: [{ label: 'median', metric: 'users.responseTimeMs', stat: 'p50', overSec: 2, colour: 'warn' }],
    },
  ],
  views: [],
  invariants: [],
  experiments: [],
  code: [],
};
