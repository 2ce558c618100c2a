import type { Lab, ScenarioLink, ScenarioNode } from '../../scenario/types';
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
  ...PAIRS.map(({ ids }): ScenarioLink => ({ between: ids, latencyMs: 10 })),
] as const satisfies readonly ScenarioLink[];

/** The same metric of every leaf, to add up. */
function ofAll(metric: string): string[] {
  return leaves.map(({ id }) => `${id}.${metric}`);
}

export const lab: Lab = {
  invitation: {
    is: 'Each answer needs four parts, each from one of two servers. Any server is slow now and then.',
    try: 'Make one slow for good and see how many answers come too late.',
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
    version: 1,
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
  knobs: [
    { target: 'root.parts', range: [1, 200], section: 'Fan-out' },
    { target: 'root.goodEnough', section: 'Fan-out' },
    { target: 'root.enough', range: [1, 200], section: 'Fan-out' },
    { target: 'root.hedge', section: 'Second copies' },
    { target: 'root.hedgeBy', section: 'Second copies' },
    { target: 'root.hedgeDelayMs', range: [0, 5000], section: 'Second copies' },
    { target: 'root.hedgePercentile', section: 'Second copies' },
    { target: 'root.tied', section: 'Second copies' },
    { target: 'root.cancels', section: 'Second copies' },
    { target: 'root.hedgeLimit', section: 'Second copies' },
    { target: 'root.hedgeLimitRatio', section: 'Second copies' },
    { target: 'leaves.slowRatio', range: [0, 0.2], section: 'Leaves' },
    { target: 'leaves.slowMs', range: [1, 5000], section: 'Leaves' },
    { target: 'leaves.serviceTimeMs', range: [1, 1000], section: 'Leaves' },
    { target: 'leaves.serviceShape', section: 'Leaves' },
    { target: 'leaves.serviceCv', section: 'Leaves' },
    { target: 'leaves.workers', range: [1, 200], section: 'Leaves' },
    { target: 'root.workShape', section: 'Leaves' },
    { target: 'clients.ratePerSec', range: [0, 100], section: 'Traffic' },
    { target: 'clients.timeoutMs', range: [0, 60_000], section: 'Traffic' },
    { target: 'leaves.ignoresCancel', section: 'Break a rule' },
    { target: 'root.countsErrors', section: 'Break a rule' },
  ],
  presets: [
    {
      id: 'cassandra',
      title: 'Cassandra, speculative retry',
      help: 'A read goes to a second replica when the first has not answered within the 99th percentile.',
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
      help: 'A hundred parts, each on its own leaf, and 99 of them are enough for an answer. A leaf pauses once in a hundred requests.',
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
      title: 'Answer and part',
      unit: 'ms',
      help: 'Time until the root sends its answer, and until one leaf has answered its part.',
      series: [
        { label: 'answer p99', metric: 'root.responseTimeMs', stat: 'p99', colour: 'bad' },
        { label: 'part p99', metric: 'root.partTimeMs', stat: 'p99', colour: 'warn' },
        { label: 'answer p50', metric: 'root.responseTimeMs', stat: 'p50', colour: 'calm' },
      ],
    },
    {
      id: 'twice',
      title: 'Copies',
      unit: '/s',
      help: 'Parts that are requested per second, and copies that are sent to a second leaf.',
      series: [
        { label: 'asked', metric: 'root.asked', stat: 'rate', colour: 'calm' },
        { label: 'twice', metric: 'root.copies', stat: 'rate', colour: 'warn' },
      ],
    },
    {
      id: 'leaves',
      title: 'Load per leaf',
      unit: 'requests',
      help: 'Requests that all leaves together serve, and requests that wait there.',
      series: [
        { label: 'served', metric: ofAll('busyWorkers'), stat: 'mean', colour: 'calm' },
        { label: 'waiting', metric: ofAll('queueLength'), stat: 'mean', colour: 'warn' },
      ],
    },
  ],
  mainKnobs: ['root.hedge', 'root.hedgeDelayMs', 'leaves.slowRatio', 'leaves.serviceTimeMs'],
  views: ['waterfall', 'space-time'],
  invariants: ['answers-have-their-parts', 'no-work-for-nobody'],
  outcomes: [
    {
      id: 'no-answer',
      title: 'No answer because of one part',
      help: 'A leaf does not answer in time, and the client does not get the other parts either.',
      when: { metric: 'requests.timedOut', above: 0 },
    },
  ],
  experiments,
  code: [
    { title: 'When a copy is sent', file: 'patterns/tail-tolerance/hedge.ts' },
    { title: 'Gathering the parts', file: 'patterns/tail-tolerance/gather.ts' },
    { title: 'Tied requests', file: 'patterns/tail-tolerance/tied.ts' },
  ],
};
