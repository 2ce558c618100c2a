import type { Lab } from '../../scenario/lab/types';
import type { ScenarioLink, ScenarioNode } from '../../scenario/system/types';
import { charts } from './charts';
import { experiments } from './experiments';
import { knobs, presets } from './knobs';

const BROKERS = [
  ['b1', 410, 0],
  ['b2', 300, 250],
  ['b3', 410, 500],
] as const;

const brokers = BROKERS.map(([id, x, y]): ScenarioNode => ({
  id,
  kind: 'log-broker',
  group: 'brokers',
  at: [x, y],
  params: {
    controller: 'controller',
    minInSync: 2,
    replicaLagMs: 1500,
    storeTimeMs: 5,
    requestTimeoutMs: 1000,
    heartbeatMs: 400,
    segmentRecords: 20,
  },
}));

/** Four consumers, of which three are present at the start. */
const consumers = [1, 2, 3, 4].map((i): ScenarioNode => ({
  id: `c${i}`,
  kind: 'log-consumer',
  group: 'consumers',
  present: i <= 3,
  at: [750, (i - 1) * 170],
  params: {
    brokers: 'brokers',
    coordinator: 'group',
    results: 'results',
    serviceTimeMs: 40,
    serviceShape: 'constant',
    commitEveryMs: 1000,
    resetTo: 'earliest',
    heartbeatMs: 400,
    pollLimitMs: 5000,
    requestTimeoutMs: 1000,
  },
}));

const links: ScenarioLink[] = [
  ...brokers.map(({ id }) => ({ between: ['producers', id] as const, latencyMs: 50 })),
  { between: ['b1', 'b2'], latencyMs: 30 },
  { between: ['b2', 'b3'], latencyMs: 30 },
  { between: ['b1', 'b3'], latencyMs: 30 },
  ...brokers.map(({ id }) => ({ between: ['controller', id] as const, latencyMs: 30 })),
  { between: ['controller', 'group'], latencyMs: 30 },
  ...consumers.flatMap(({ id }) => [
    ...brokers.map((broker) => ({ between: [broker.id, id] as const, latencyMs: 50 })),
    { between: [id, 'group'] as const, latencyMs: 30 },
    { between: [id, 'results'] as const, latencyMs: 20 },
  ]),
];

export const lab: Lab = {
  invitation: {
    is: 'Three consumers share the six partitions of a log, two each.',
    try: 'Crash c2 and see who takes over its partitions.',
  },
  firstBreak: 'crash c2',
  scenario: {
    version: 2,
    title: 'Partitioned log',
    seed: 7,
    pace: 1,
    nodes: [
      {
        id: 'producers',
        kind: 'log-producer',
        at: [0, 250],
        params: {
          brokers: 'brokers',
          ratePerSec: 16,
          keys: 60,
          keySkew: 0,
          lingerMs: 20,
          requestTimeoutMs: 1000,
          deliveryTimeoutMs: 20_000,
        },
      },
      ...brokers,
      {
        id: 'controller',
        kind: 'log-controller',
        at: [750, 690],
        params: { brokers: 'brokers', partitions: 6, copies: 3, sessionTimeoutMs: 1500, preferMs: 5000 },
      },
      ...consumers,
      {
        id: 'group',
        kind: 'group-coordinator',
        at: [990, 510],
        params: {
          controller: 'controller',
          consumers: 'consumers',
          sessionTimeoutMs: 2000,
          rebalanceTimeoutMs: 3000,
          joinWaitMs: 200,
        },
      },
      { id: 'results', kind: 'results', at: [990, 85] },
    ],
    links,
  },
  knobs,
  presets,
  charts,
  mainKnobs: [
    'consumers.present',
    'consumers.commitEveryMs',
    'consumers.commits',
    'group.sessionTimeoutMs',
    'producers.ratePerSec',
  ],
  successes: 'records written',
  waits: { title: 'until processed', of: ['results'] },
  opening: {
    cards: ['consumers'],
    isColumn: true,
    view: { id: 'topic-partitions', share: 0.775, isLeft: true },
  },
  views: ['topic-partitions', 'space-time'],
  invariants: ['records-conserved', 'readable-records-stay', 'keys-in-order', 'offsets-go-forward'],
  outcomes: [
    {
      id: 'no-leader',
      title: 'A partition without a leader',
      help: 'No in-sync replica of a partition is left, so clients can neither write to it nor read from it.',
      when: { metric: 'controller.leaderless', above: 0 },
    },
    {
      id: 'done-twice',
      title: 'A record processed twice',
      help: 'A record that had already been processed was processed again.',
      when: { metric: 'results.repeats', above: 0 },
    },
    {
      id: 'far-behind',
      title: 'High consumer lag',
      help: 'The group lags by more than 100 records.',
      when: { metric: 'group.lag', above: 100 },
    },
  ],
  experiments,
  code: [
    {
      title: 'Consumer',
      file: 'nodes/partitioned-log/log-consumer/reading.ts',
      functions: ['onPoll', 'onProcessed'],
    },
    { title: 'Commits', file: 'nodes/partitioned-log/log-consumer/membership.ts', functions: ['commit'] },
    { title: 'Log', file: 'patterns/partitioned-log/log.ts' },
    { title: 'Replicas', file: 'patterns/partitioned-log/replicas.ts' },
    { title: 'Group', file: 'patterns/partitioned-log/group.ts' },
    { title: 'Assignment', file: 'patterns/partitioned-log/assignment.ts' },
  ],
};
