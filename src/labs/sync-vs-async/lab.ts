import type { Lab } from '../../scenario/lab/types';
import type { ScenarioLink, ScenarioNode } from '../../scenario/system/types';
import { experiments } from './experiments';

const STEPS = ['pay', 'stock', 'ship', 'mail'];
const LATENCY_MS = 60;

const steps: ScenarioNode[] = STEPS.map((id, i) => ({
  id,
  kind: 'service',
  group: 'steps',
  at: [1280, i * 110],
  params: { workers: 400, queueCapacity: 100, serviceTimeMs: 20, serviceShape: 'erlang4' },
}));

/** Both ways run the same steps with the same code. */
const runsSteps = { calls: STEPS.join(' '), serviceTimeMs: 10, serviceShape: 'constant' };
const clients = { ratePerSec: 10, timeoutMs: 3000, without: 'stock' };

const link = (a: string, b: string): ScenarioLink => ({ between: [a, b], latencyMs: LATENCY_MS });

export const lab: Lab = {
  invitation: {
    is: 'Orders from sync wait until they are done. Orders from async are only put into a queue.',
    try: 'Both need the service stock. Crash it and see whose orders fail.',
  },
  firstBreak: 'crash stock',
  opening: {
    cards: ['sync', 'async', 'chain', 'desk', 'queue', 'stock', 'worker'],
    columns: [2, 3, 2],
    opened: [
      { id: 'sync', wide: 0.64 },
      { id: 'async', wide: 0.64 },
      { id: 'chain', shows: ['load'], wide: 1.45 },
      { id: 'desk', high: 0.36 },
      { id: 'queue', shows: ['waiting'], high: 1.12 },
      { id: 'worker', shows: ['load'], wide: 0.85 },
    ],
  },
  scenario: {
    version: 2,
    title: 'Sync or async',
    seed: 7,
    pace: 1,
    nodes: [
      { id: 'sync', kind: 'status-client', at: [0, 0], params: { ...clients, to: 'chain' } },
      { id: 'async', kind: 'status-client', at: [0, 330], params: { ...clients, to: 'desk' } },
      {
        id: 'chain',
        kind: 'service',
        at: [640, 0],
        params: { ...runsSteps, workers: 200, queueCapacity: 0 },
      },
      { id: 'desk', kind: 'order-desk', at: [320, 330], params: { queue: 'queue' } },
      {
        id: 'queue',
        kind: 'queue',
        at: [640, 440],
        params: { consumers: 'worker', visibilityTimeoutMs: 10_000, maxAttempts: 20 },
      },
      {
        id: 'worker',
        kind: 'service',
        at: [640, 220],
        params: {
          ...runsSteps,
          takesFrom: 'queue',
          reportsTo: 'desk',
          workers: 16,
          queueCapacity: 1000,
          retry: true,
          retryAttempts: 100,
          retryBackoff: 'fixed',
          retryBaseMs: 200,
        },
      },
      ...steps,
    ],
    links: [
      link('sync', 'chain'),
      link('async', 'desk'),
      link('desk', 'queue'),
      link('queue', 'worker'),
      link('desk', 'worker'),
      ...STEPS.flatMap((id) => [link('chain', id), link('worker', id)]),
    ],
  },
  network: {
    spans: [
      ['sync', 'chain', 'user'],
      ['async', 'desk', 'user'],
      ['chain', 'steps', 'zone'],
      ['desk', 'queue', 'zone'],
      ['queue', 'worker', 'zone'],
      ['desk', 'worker', 'zone'],
      ['worker', 'steps', 'zone'],
    ],
  },
  knobs: [
    { target: 'steps.failureRatio', title: 'Error rate of each step', section: 'Steps' },
    { target: 'pay.declineRatio', title: 'Payment decline rate', section: 'Steps' },
    { target: 'stock.declineRatio', title: 'Sold-out rate', section: 'Steps' },
    { target: 'stock.showsRate', title: 'stock shows its rate', section: 'Steps' },
    { target: 'stock.serviceTimeMs', title: 'Service time of stock', range: [1, 10_000], section: 'Steps' },
    { target: 'sync.ratePerSec', title: 'Traffic from sync', range: [0, 200], section: 'Chain' },
    { target: 'sync.withoutRatio', title: 'Orders that need no stock', section: 'Chain' },
    { target: 'chain.workers', title: 'Thread pool of the sync API', range: [1, 400], section: 'Chain' },
    { target: 'chain.downstreamTimeoutMs', range: [100, 10_000], section: 'Chain' },
    { target: 'chain.protocol', section: 'Chain' },
    { target: 'chain.connections', range: [0, 400], section: 'Chain' },
    { target: 'chain.maxStreams', range: [1, 400], section: 'Chain' },
    { target: 'chain.retry', section: 'Chain' },
    { target: 'async.ratePerSec', title: 'Traffic from async', range: [0, 200], section: 'Queue' },
    { target: 'desk.outbox', section: 'Queue' },
    { target: 'queue.capacity', range: [1, 100_000], section: 'Queue' },
    { target: 'queue.maxAttempts', range: [1, 100], section: 'Queue' },
    { target: 'worker.workers', title: 'Thread pool of the worker', range: [1, 400], section: 'Queue' },
    { target: 'worker.downstreamTimeoutMs', range: [100, 10_000], section: 'Queue' },
    { target: 'worker.retry', section: 'Queue' },
    { target: 'async.pollMs', range: [100, 10_000], section: 'Queue' },
    { target: 'async.showsAcceptedAsDone', section: 'Deliberate bugs' },
    { target: 'queue.memoryOnly', section: 'Deliberate bugs' },
  ],
  mainKnobs: ['steps.failureRatio', 'pay.declineRatio', 'desk.outbox', 'async.ratePerSec', 'chain.workers'],
  successes: 'orders accepted',
  charts: [
    {
      id: 'clocks',
      title: 'Response and completion latency',
      unit: 'ms',
      help: 'Median time until an order gets a response, and until it is done. For sync both are the same.',
      scale: 'log',
      series: [
        { label: 'sync: response and done', metric: 'sync.doneMs', stat: 'p50', colour: 'calm' },
        { label: 'async: response', metric: 'async.answeredMs', stat: 'p50', colour: 'muted' },
        { label: 'async: done', metric: 'async.doneMs', stat: 'p50', colour: 'warn' },
      ],
    },
    {
      id: 'failures',
      title: 'Failed orders',
      unit: '/s',
      help: 'Orders that got an error or timed out.',
      series: [
        { label: 'sync', metric: 'sync.failures', stat: 'rate', colour: 'bad' },
        { label: 'async', metric: 'async.failures', stat: 'rate', colour: 'warn' },
      ],
    },
    {
      id: 'backlog',
      title: 'Backlog',
      unit: '',
      help: 'Orders that got 202 Accepted and have not completed, and where they are.',
      series: [
        { label: 'pending', metric: 'desk.open', stat: 'mean', colour: 'warn' },
        { label: 'in the queue', metric: 'queue.waiting', stat: 'mean', colour: 'calm' },
        { label: 'in the outbox', metric: 'desk.outbox', stat: 'mean', colour: 'muted' },
        { label: 'dead-lettered', metric: 'queue.dead', stat: 'last', colour: 'bad' },
      ],
    },
    {
      id: 'threads',
      title: 'Busy threads',
      unit: '',
      help: 'Threads that work on an order or wait for one of its steps.',
      series: [
        { label: 'chain', metric: 'chain.busyWorkers', stat: 'mean', colour: 'calm' },
        { label: 'worker', metric: 'worker.busyWorkers', stat: 'mean', colour: 'muted' },
      ],
    },
    {
      id: 'declined',
      title: 'Declined orders',
      unit: '/s',
      help: 'Orders that were declined in their response, and those that were declined after a successful response.',
      series: [
        { label: 'sync: at once', metric: 'sync.declinedAtOnce', stat: 'rate', colour: 'calm' },
        { label: 'async: later', metric: 'async.declinedLater', stat: 'rate', colour: 'warn' },
      ],
    },
    {
      id: 'done',
      title: 'Orders done',
      help: 'Orders per second that the customer has seen complete.',
      unit: '/s',
      series: [{ label: 'done', metric: ['sync.done', 'async.done'], stat: 'rate', colour: 'good' }],
    },
  ],
  views: ['waterfall', 'space-time'],
  invariants: ['accepted-ends', 'done-means-done'],
  experiments,
  code: [
    { title: 'The client', file: 'nodes/orders/status-client/index.ts', functions: ['onResponse'] },
    { title: 'The chain and the worker', file: 'nodes/serving/service/steps.ts', functions: ['onCallEnded'] },
    {
      title: 'The async API',
      file: 'nodes/orders/order-desk/index.ts',
      functions: ['takeOrder', 'onPublished'],
    },
    { title: 'REST and gRPC', file: 'patterns/bulkhead/connections.ts', functions: ['canSendCall'] },
    { title: 'The outbox', file: 'nodes/orders/order-desk/outbox.ts' },
    { title: 'Calls of the steps', file: 'nodes/serving/service/dependencies.ts' },
  ],
};
