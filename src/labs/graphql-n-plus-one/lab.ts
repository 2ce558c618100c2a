import type { Lab } from '../../scenario/lab/types';
import { experiments } from './experiments';

export const lab: Lab = {
  invitation: {
    is: 'The feed page sends one GraphQL query, and api turns it into 41 SQL queries.',
    try: 'Slow db down and see what happens to the profile page, which needs only one.',
  },
  firstBreak: 'slow db 5',
  scenario: {
    version: 2,
    title: 'GraphQL N+1',
    seed: 1,
    pace: 1,
    nodes: [
      {
        id: 'feed',
        kind: 'traffic-source',
        at: [0, 0],
        params: { to: 'api', ratePerSec: 3, arrivals: 'even', clients: 3 },
      },
      {
        id: 'profile',
        kind: 'traffic-source',
        at: [0, 200],
        params: { to: 'api', ratePerSec: 10, clients: 5, firstKey: 1 },
      },
      { id: 'api', kind: 'graphql-server', at: [360, 100], params: { database: 'db' } },
      {
        id: 'db',
        kind: 'database',
        at: [720, 100],
        params: { workers: 10, queueCapacity: 100, serviceTimeMs: 10, serviceShape: 'constant' },
      },
    ],
    links: [
      { between: ['feed', 'api'], latencyMs: 60 },
      { between: ['profile', 'api'], latencyMs: 60 },
      { between: ['api', 'db'], latencyMs: 5 },
    ],
  },
  knobs: [
    { target: 'api.batches', section: 'Loaders' },
    { target: 'api.caches', section: 'Loaders' },
    { target: 'api.query', title: 'Feed query', section: 'Query' },
    { target: 'api.users', section: 'Query' },
    { target: 'api.depthLimit', section: 'Limits' },
    { target: 'api.nodeLimit', section: 'Limits' },
    { target: 'api.timeoutMs', range: [100, 10_000], section: 'Limits' },
    { target: 'api.trustsOrder', section: 'Deliberate bugs' },
    { target: 'api.keepsLoaders', section: 'Deliberate bugs' },
    { target: 'api.connections', section: 'Database' },
    { target: 'db.workers', title: 'Database workers', range: [1, 100], section: 'Database' },
    { target: 'db.serviceTimeMs', title: 'SQL query time', range: [1, 200], section: 'Database' },
    { target: 'feed.ratePerSec', title: 'Traffic from feed', range: [0, 100], section: 'Traffic' },
    { target: 'profile.ratePerSec', title: 'Traffic from profile', range: [0, 100], section: 'Traffic' },
  ],
  mainKnobs: ['api.batches', 'api.query', 'api.users', 'api.connections'],
  presets: [
    {
      id: 'dataloader',
      title: 'DataLoader',
      help: 'Batching and a per-request cache, as DataLoader has them by default.',
      knobs: { 'api.batches': true, 'api.caches': true },
    },
    {
      id: 'no-loaders',
      title: 'No loaders',
      help: 'Each resolver sends its own SQL query, also for a row that another one has just loaded.',
      knobs: { 'api.batches': false, 'api.caches': false },
    },
  ],
  charts: [
    {
      id: 'sql',
      title: 'SQL queries',
      unit: '/s',
      help: 'SQL queries that api sends, and the GraphQL requests that it receives.',
      series: [
        { label: 'SQL queries', metric: 'api.sqlQueries', stat: 'rate', colour: 'calm' },
        { label: 'requests', metric: 'api.requests.arrived', stat: 'rate', colour: 'muted' },
      ],
    },
    {
      id: 'waiting',
      title: 'SQL queries queued',
      unit: 'queries',
      help: 'SQL queries queued in api for a free connection.',
      series: [{ label: 'queued', metric: 'api.waiting', stat: 'mean', colour: 'warn' }],
    },
    {
      id: 'times',
      title: 'Latency by page',
      unit: 'ms',
      help: 'Mean server latency of the feed page and the profile page.',
      series: [
        { label: 'feed', metric: 'api.mainMs', stat: 'mean', overSec: 2, colour: 'warn' },
        { label: 'profile', metric: 'api.smallMs', stat: 'mean', overSec: 2, colour: 'calm' },
      ],
    },
    {
      id: 'trouble',
      title: 'Wrong and rejected',
      unit: '/s',
      help: 'Responses with rows that belong elsewhere, and queries that were over a limit.',
      series: [
        { label: 'wrong responses', metric: 'api.wrongAnswers', stat: 'rate', colour: 'bad' },
        { label: 'over a limit', metric: 'api.overLimit', stat: 'rate', colour: 'warn' },
      ],
    },
  ],
  opening: {
    cards: ['feed', 'api', 'db'],
    columns: [1, 1, 1],
    opened: [
      { id: 'feed', shows: ['graphql-server:phone'], wide: 0.42, high: 0.5, apart: 120, isSpare: true },
      { id: 'api', wide: 0.68, apart: 132 },
      { id: 'db', shows: ['graphql-server:line'], wide: 1.15, high: 1.5 },
    ],
  },
  views: ['query-rounds', 'space-time'],
  invariants: ['each-gets-its-own'],
  experiments,
  code: [
    {
      title: 'Levels',
      file: 'nodes/graphql/graphql-server/rounds.ts',
      functions: ['startLevel', 'onQueryResult'],
    },
    { title: 'Loaders', file: 'patterns/batching/index.ts' },
    { title: 'Schema', file: 'nodes/graphql/graphql-server/schema.ts' },
    { title: 'Resolver', file: 'nodes/graphql/graphql-server/plan.ts' },
    { title: 'Limits', file: 'nodes/graphql/graphql-server/limits.ts' },
  ],
};
