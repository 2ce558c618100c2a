import type { Lab, LabKnob } from '../../scenario/lab/types';
import type { ChartSeries } from '../../scenario/lab/chart-spec';
import type { ScenarioLink, ScenarioNode } from '../../scenario/system/types';
import { experiments } from './experiments';

const DATABASES = [
  { id: 'relational', family: 'relational', joins: true, multiGet: true, transactions: true },
  { id: 'document', family: 'document', joins: false, multiGet: true, transactions: true },
  { id: 'key-value', family: 'keyValue', joins: false, multiGet: false, transactions: false, filters: false },
  { id: 'wide-column', family: 'wideColumn', joins: false, multiGet: true, transactions: false },
] as const;
/** These get tasks only when they are chosen alone. */
const SPECIALISED = [
  { id: 'graph', family: 'graph', joins: true, multiGet: true, transactions: true },
  { id: 'search', family: 'search', joins: false, multiGet: true, transactions: false },
] as const;
const ALL = [...DATABASES, ...SPECIALISED];
const SHARDS = ['shard1', 'shard2', 'shard3'];

const nodes: ScenarioNode[] = [
  { id: 'app', kind: 'task-client', at: [0, 195], params: { databases: 'databases', users: 12 } },
  ...DATABASES.map(({ id, ...rules }, i): ScenarioNode => ({
    id,
    kind: 'store-front',
    group: 'databases',
    at: [360, i * 130],
    params: { shards: 'shards', ...rules },
  })),
  ...SHARDS.map((id, i): ScenarioNode => ({
    id,
    kind: 'store-shard',
    group: 'shards',
    at: [720, 65 + i * 130],
    params: { workers: 16, queueCapacity: 100, serviceTimeMs: 10, serviceShape: 'erlang4' },
  })),
  ...SPECIALISED.map(({ id, ...rules }, i): ScenarioNode => ({
    id,
    kind: 'store-front',
    at: [360, (DATABASES.length + i) * 130],
    params: { shards: 'shards', ...rules },
  })),
];

const links = ALL.flatMap(({ id }): ScenarioLink[] => [
  { between: ['app', id], latencyMs: 25 },
  ...SHARDS.map((shard): ScenarioLink => ({ between: [id, shard], latencyMs: 15 })),
]);

const TITLES = {
  joins: 'Joins',
  multiGet: 'Multi-get',
  transactions: 'Transactions',
  ordersBy: 'Shard key of orders',
};

const knobs = DATABASES.flatMap(({ id, family }) =>
  Object.entries(TITLES)
    .filter(([param]) => family !== 'keyValue' || param === 'multiGet' || param === 'transactions')
    .map(([param, title]): LabKnob => ({ target: `${id}.${param}`, title: `${title}: ${id}`, section: id })),
);

function times(task: string, stat: ChartSeries['stat']): ChartSeries[] {
  return ALL.map(({ id, family }) => ({ label: id, metric: `app.${task}Ms.${family}`, stat }));
}

export const lab: Lab = {
  invitation: {
    is: 'Four databases get the same tasks. Each spreads its data over three shards.',
    try: 'Crash a shard and see which databases lose money.',
  },
  firstBreak: 'crash shard2',
  scenario: { version: 2, title: 'Database choice', seed: 1, pace: 0.5, nodes, links },
  network: {
    spans: ['databases', ...SPECIALISED.map(({ id }) => id)].flatMap((id) => [
      ['app', id, 'zone'] as const,
      [id, 'shards', 'zone'] as const,
    ]),
    // Users pause for the 100 ms that a mean task no longer travels, so they offer the same load.
    knobs: { 'app.thinkTimeMs': 1300 },
  },
  knobs: [
    ...knobs,
    { target: 'shards.refreshMs', range: [0, 30_000], section: 'search' },
    {
      target: 'app.databases',
      section: 'Load',
      options: [
        { value: 'databases', title: 'side by side', help: 'four databases get every task' },
        ...ALL.map(({ id }) => ({ value: id, title: id, help: `only the ${id} database gets tasks` })),
      ],
    },
    { target: 'app.workload', section: 'Load' },
    { target: 'app.writeRatio', section: 'Load' },
    { target: 'app.thinkTimeMs', range: [0, 10_000], section: 'Load' },
    { target: 'app.users', range: [1, 100], section: 'Load' },
    { target: 'shards.workers', range: [1, 32], section: 'Load' },
    { target: 'shards.serviceTimeMs', range: [1, 100], section: 'Load' },
    { target: 'shards.pageTimeMs', range: [0, 5], section: 'Load' },
  ],
  mainKnobs: ['key-value.multiGet', 'key-value.transactions', 'relational.transactions', 'document.ordersBy'],
  charts: [
    {
      id: 'friends',
      title: 'Latency: friends of friends',
      unit: 'ms',
      help: 'Median latency of these tasks.',
      series: times('friends', 'p50'),
    },
    {
      id: 'orders',
      title: 'Latency: newest orders',
      unit: 'ms',
      help: 'Median latency of these tasks.',
      series: times('orders', 'p50'),
    },
    {
      id: 'orders-tail',
      title: 'Latency: newest orders, p99',
      unit: 'ms',
      help: 'One in a hundred of these tasks took longer.',
      series: times('orders', 'p99'),
    },
    {
      id: 'trips',
      title: 'Round trips',
      unit: '/s',
      help: 'Queries that each database gets for the same tasks.',
      series: ALL.map(({ id }) => ({ label: id, metric: `${id}.requests.arrived`, stat: 'rate' })),
    },
    {
      id: 'half-done',
      title: 'Partial transfers',
      unit: 'transfers',
      help: 'All transfers that the app abandoned between their two writes.',
      series: [{ label: 'partial', metric: 'app.halfDone', stat: 'last', colour: 'bad' }],
    },
  ],
  views: ['matrix', 'adviser'],
  tableTitle: 'Round trips',
  tableShare: 0.42,
  opening: {
    cards: DATABASES.map(({ id }) => id),
    columns: DATABASES.map(() => 1),
    // The longest name needs a little more room.
    opened: DATABASES.map(({ id }) => ({ id, wide: id === 'wide-column' ? 1.06 : 1 })),
  },
  invariants: ['money-conserved'],
  experiments,
  code: [
    {
      title: 'Queries of a task',
      file: 'patterns/access-paths/paths.ts',
      functions: ['planTransfer', 'takeAnswer'],
    },
    { title: 'Two-phase commit', file: 'patterns/two-phase-commit/coordinator.ts', functions: ['onVote'] },
    { title: 'Reads of a query', file: 'patterns/access-paths/reads.ts', functions: ['readFriends'] },
    { title: 'Text search', file: 'patterns/access-paths/posts.ts', functions: ['searchPosts'] },
    { title: 'Transactions', file: 'nodes/stores/store-front/transactions.ts' },
    { title: 'Questions and scores', file: 'patterns/choice/questions.ts' },
    { title: 'Ranking', file: 'patterns/choice/advice.ts' },
  ],
};
