import type { Lab } from '../../scenario/lab/types';
import type { ScenarioLink, ScenarioNode } from '../../scenario/system/types';
import { experiments } from './experiments';

/** Two leaves for each part of the answer, one above the other. Two parts are on each side of the root. */
const PAIRS = [
  { ids: ['a1', 'a2'], x: 0, y: 0 },
  { ids: ['b1', 'b2'], x: 620, y: 0 },
  { ids: ['c1', 'c2'], x: 0, y: 340 },
  { ids: ['d1', 'd2'], x: 620, y: 340 },
] as const;

const leaves = PAIRS.flatMap(({ ids, x, y }) =>
  ids.map((id, row): ScenarioNode => ({
    id,
    kind: 'leaf',
    group: 'leaves',
    at: [x, y + row * 160],
    params: {
      workers: 1,
      serviceTimeMs: 30,
      serviceShape: 'lognormal',
      serviceCv: 0.5,
      slowRatio: 0.02,
      slowMs: 800,
      queueCapacity: 24,
    },
  })),
);

const links = [
  { between: ['clients', 'root'], latencyMs: 60 },
  ...leaves.map(({ id }) => ({ between: ['root', id] as const, latencyMs: 40 })),
  // Tied requests need a cancellation that takes far less time than a request's work.
  ...PAIRS.map(({ ids }): ScenarioLink => ({ between: ids, latencyMs: 1 })),
] as const satisfies readonly ScenarioLink[];

/** The same metric of every leaf, to add up. */
function ofAll(metric: string): string[] {
  return leaves.map(({ id }) => `${id}.${metric}`);
}

export const lab: Lab = {
  invitation: {
    is: 'Each request queries four shards, each on one of two replicas. Any server is slow now and then.',
    try: 'Make one slow and see how many responses come too late.',
  },
  opening: {
    cards: ['clients', 'root', 'leaves'],
    columns: [1, 1, 1],
    opened: [
      { id: 'root', wide: 2.6 },
      { id: 'leaves', asOne: true },
    ],
  },
  scenario: {
    version: 2,
    title: 'Tail latency',
    seed: 7,
    pace: 1,
    nodes: [
      {
        id: 'clients',
        kind: 'traffic-source',
        at: [310, 0],
        params: { to: 'root', ratePerSec: 12, clients: 200, timeoutMs: 5000 },
      },
      {
        id: 'root',
        kind: 'fan-out',
        at: [310, 250],
        params: { leaves: 'leaves', parts: 4, replicas: 2, hedgeDelayMs: 170 },
      },
      ...leaves,
    ],
    links,
  },
  network: {
    spans: [
      ['clients', 'root', 'user'],
      ['root', 'leaves', 'zone'],
      ['leaves', 'leaves', 'zone'],
    ],
  },
  knobs: [
    { target: 'root.parts', range: [1, 200], section: 'Fan-out' },
    { target: 'root.goodEnough', section: 'Fan-out' },
    { target: 'root.enough', range: [1, 200], section: 'Fan-out' },
    { target: 'root.deadlineMs', range: [0, 5000], section: 'Fan-out' },
    { target: 'root.hedge', section: 'Hedging' },
    { target: 'root.hedgeBy', section: 'Hedging' },
    { target: 'root.hedgeDelayMs', range: [0, 5000], section: 'Hedging' },
    { target: 'root.hedgePercentile', section: 'Hedging' },
    { target: 'root.tied', section: 'Hedging' },
    { target: 'root.cancels', section: 'Hedging' },
    { target: 'root.hedgeLimit', section: 'Hedging' },
    { target: 'root.hedgeLimitRatio', section: 'Hedging' },
    { target: 'leaves.slowRatio', range: [0, 0.2], section: 'Shard replicas' },
    { target: 'leaves.slowMs', range: [1, 5000], section: 'Shard replicas' },
    { target: 'leaves.serviceTimeMs', range: [1, 1000], section: 'Shard replicas' },
    { target: 'leaves.serviceShape', section: 'Shard replicas' },
    { target: 'leaves.serviceCv', section: 'Shard replicas' },
    { target: 'leaves.workers', range: [1, 200], section: 'Shard replicas' },
    { target: 'root.workShape', section: 'Shard replicas' },
    { target: 'clients.ratePerSec', range: [0, 100], section: 'Traffic' },
    { target: 'clients.timeoutMs', range: [0, 60_000], section: 'Traffic' },
    { target: 'leaves.ignoresCancel', section: 'Deliberate bugs' },
    { target: 'root.countsErrors', section: 'Deliberate bugs' },
  ],
  presets: [
    {
      id: 'cassandra',
      title: 'Cassandra, speculative retry',
      help: 'A read goes to a second replica when the first has not responded within the 99th percentile.',
      knobs: { 'root.hedge': true, 'root.hedgeBy': 'percentile', 'root.hedgePercentile': 99 },
    },
    {
      id: 'finagle',
      title: 'Finagle, backup requests',
      help: 'The delay follows a percentile, and at most one request in a hundred is sent twice.',
      knobs: {
        'root.hedge': true,
        'root.hedgeBy': 'percentile',
        'root.hedgePercentile': 99,
        'root.hedgeLimit': true,
        'root.hedgeLimitRatio': 0.01,
      },
    },
    {
      id: 'search',
      title: 'A search engine',
      help: 'A hundred shards, each on its own server, and 99 of them are enough for a response. A server pauses once in a hundred requests.',
      knobs: {
        'root.parts': 100,
        'root.goodEnough': true,
        'root.enough': 99,
        'leaves.slowRatio': 0.01,
        'leaves.workers': 200,
        'clients.ratePerSec': 5,
      },
    },
  ],
  charts: [
    {
      id: 'whole',
      title: 'Aggregator and shard latency',
      unit: 'ms',
      help: 'Time until the aggregator (root) sends its response, and until one replica has served its shard.',
      series: [
        { label: 'root p99', metric: 'root.responseTimeMs', stat: 'p99', colour: 'bad' },
        { label: 'shard p99', metric: 'root.partTimeMs', stat: 'p99', colour: 'warn' },
        { label: 'root p50', metric: 'root.responseTimeMs', stat: 'p50', colour: 'calm' },
      ],
    },
    {
      id: 'twice',
      title: 'Hedged requests',
      unit: '/s',
      help: 'Shard requests per second, and hedged requests that are sent to a second replica.',
      series: [
        { label: 'requests', metric: 'root.asked', stat: 'rate', colour: 'calm' },
        { label: 'hedged', metric: 'root.copies', stat: 'rate', colour: 'warn' },
      ],
    },
    {
      id: 'leaves',
      title: 'Load on the replicas',
      unit: 'requests',
      help: 'Requests in progress and queued, summed over all replicas.',
      series: [
        { label: 'in progress', metric: ofAll('busyWorkers'), stat: 'mean', colour: 'calm' },
        { label: 'queued', metric: ofAll('queueLength'), stat: 'mean', colour: 'warn' },
      ],
    },
  ],
  mainKnobs: ['root.hedge', 'root.hedgeDelayMs', 'leaves.slowRatio', 'leaves.serviceTimeMs'],
  views: ['waterfall', 'space-time'],
  invariants: ['answers-have-their-parts', 'no-work-for-nobody'],
  outcomes: [
    {
      id: 'no-answer',
      title: 'A timeout because of one shard',
      help: 'A replica does not respond in time, and the client does not get the other shards either.',
      when: { metric: 'requests.timedOut', above: 0 },
    },
  ],
  experiments,
  code: [
    {
      title: 'When to hedge',
      file: 'patterns/tail-tolerance/hedge.ts',
      functions: ['beforeAttempt', 'followPercentile'],
    },
    { title: 'Scatter-gather', file: 'patterns/tail-tolerance/gather.ts', functions: ['onShardResult'] },
    { title: 'Tied requests', file: 'nodes/tail-latency/leaf/index.ts', functions: ['dropCopy'] },
  ],
};
