import type { Lab } from '../../scenario/lab/types';
import type { ScenarioNode } from '../../scenario/system/types';
import { experiments } from './experiments';

/** Four gateways, of which three are present at the start. */
const gateways: ScenarioNode[] = [1, 2, 3, 4].map((i) => ({
  id: `g${i}`,
  kind: 'gateway',
  group: 'gateways',
  present: i <= 3,
  at: [560, (i - 1) * 170],
  params: {
    to: 'api',
    store: 'store',
    limiterLimit: 20,
    limiterWindowMs: 4000,
    limiterBurst: 20,
  },
}));

export const lab: Lab = {
  invitation: {
    is: 'Three gateways let each client send 5 req/s. store counts for all three.',
    try: 'Let the bot send thirty times as many and see who notices.',
  },
  firstBreak: 'spike bot 30x',
  opening: {
    cards: ['clients', 'bot', 'lb', 'gateways', 'store', 'api'],
    columns: [2, 1, 1, 2],
    folded: ['gateways'],
    opened: [{ id: 'store' }, { id: 'api', shows: ['load'], high: 1.25 }],
  },
  scenario: {
    version: 2,
    title: 'Rate limiting',
    seed: 7,
    pace: 1,
    nodes: [
      {
        id: 'clients',
        kind: 'traffic-source',
        at: [0, 60],
        params: { to: 'lb', ratePerSec: 28, clients: 20, timeoutMs: 3000 },
      },
      {
        id: 'bot',
        kind: 'traffic-source',
        at: [0, 290],
        params: { to: 'lb', ratePerSec: 2, arrivals: 'even', firstClient: 99, clients: 1, timeoutMs: 3000 },
      },
      {
        id: 'lb',
        kind: 'balancer',
        at: [280, 170],
        params: { servers: 'gateways', serverTimeoutMs: 15_000 },
      },
      ...gateways,
      {
        id: 'store',
        kind: 'counter-store',
        at: [860, 0],
        params: { serviceTimeMs: 1, serviceShape: 'constant', queueCapacity: 200 },
      },
      {
        id: 'api',
        kind: 'service',
        at: [860, 290],
        params: { workers: 2, serviceTimeMs: 40, queueCapacity: 30 },
      },
    ],
    links: [
      { between: ['clients', 'lb'], latencyMs: 60 },
      { between: ['bot', 'lb'], latencyMs: 60 },
      ...gateways.flatMap(({ id }) => [
        { between: ['lb', id] as const, latencyMs: 60 },
        { between: [id, 'store'] as const, latencyMs: 40 },
        { between: [id, 'api'] as const, latencyMs: 60 },
      ]),
    ],
  },
  network: {
    spans: [
      ['clients', 'lb', 'user'],
      ['bot', 'lb', 'user'],
      ['lb', 'gateways', 'zone'],
      ['gateways', 'store', 'zone'],
      ['gateways', 'api', 'zone'],
    ],
  },
  knobs: [
    { target: 'gateways.limiter', section: 'Limit' },
    { target: 'gateways.limiterAlgorithm', section: 'Limit' },
    { target: 'gateways.limiterLimit', range: [1, 1000], section: 'Limit' },
    { target: 'gateways.limiterWindowMs', range: [100, 60_000], section: 'Limit' },
    { target: 'gateways.limiterBurst', range: [1, 1000], section: 'Limit' },
    { target: 'gateways.limiterPassesAtOnce', section: 'Limit' },
    { target: 'gateways.limiterFloorsRefill', section: 'Limit' },
    { target: 'gateways.limitPer', section: 'Limit' },
    { target: 'gateways.present', title: 'Gateways', section: 'Counters' },
    { target: 'gateways.scope', section: 'Counters' },
    { target: 'gateways.readsThenWrites', section: 'Counters' },
    { target: 'gateways.storeTimeoutMs', section: 'Counters' },
    { target: 'gateways.storeDown', section: 'Counters' },
    { target: 'bot.ratePerSec', title: 'Traffic from bot', range: [0, 200], section: 'Traffic' },
    { target: 'bot.limiter', title: 'Bot limits itself', section: 'Traffic' },
    { target: 'bot.limiterLimit', title: 'Bot limit', range: [1, 1000], section: 'Traffic' },
    { target: 'bot.limiterWindowMs', title: 'Bot window', range: [100, 60_000], section: 'Traffic' },
    { target: 'bot.limiterBurst', title: 'Bot burst', range: [1, 1000], section: 'Traffic' },
    { target: 'bot.limiterWhenFull', title: 'Over its limit, the bot', section: 'Traffic' },
    { target: 'clients.ratePerSec', title: 'Traffic from clients', range: [0, 200], section: 'Traffic' },
    { target: 'clients.clients', range: [1, 90], section: 'Traffic' },
    { target: 'api.workers', title: 'API workers', range: [1, 20], section: 'API' },
    { target: 'api.serviceTimeMs', range: [1, 1000], section: 'API' },
  ],
  presets: [
    {
      id: 'github',
      title: 'A fixed window, as in public APIs',
      help: 'Public APIs often allow a number of requests per hour. Here it is 60 in each fixed window of a minute.',
      knobs: {
        'gateways.limiterAlgorithm': 'fixedWindow',
        'gateways.limiterLimit': 60,
        'gateways.limiterWindowMs': 60_000,
      },
    },
    {
      id: 'nginx',
      title: 'nginx, limit_req with a burst',
      help: 'A leaky bucket on each gateway, without a shared store: five requests per second. As with burst=5, one passes at once and five more may wait.',
      knobs: {
        'gateways.limiterAlgorithm': 'leakyBucket',
        'gateways.limiterLimit': 5,
        'gateways.limiterWindowMs': 1000,
        'gateways.limiterBurst': 6,
        'gateways.limiterPassesAtOnce': true,
        'gateways.scope': 'alone',
      },
    },
    {
      id: 'stripe',
      title: 'Token buckets in a shared store',
      help: 'As Stripe described it in 2017: token buckets in Redis. Gateways fail open when the store is down.',
      knobs: {
        'gateways.limiterAlgorithm': 'tokenBucket',
        'gateways.scope': 'shared',
        'gateways.storeDown': 'open',
      },
    },
  ],
  charts: [
    {
      id: 'bot',
      title: 'The bot',
      unit: '/s',
      help: 'Requests of the bot per second: succeeded, rejected with status 429, and failed for other reasons.',
      series: [
        { label: 'succeeded', metric: 'bot.requests.completed', stat: 'rate', colour: 'good' },
        { label: 'rejected', metric: 'bot.requests.rejected', stat: 'rate', colour: 'warn' },
        {
          label: 'failed',
          metric: ['bot.requests.failed', 'bot.requests.timedOut'],
          stat: 'rate',
          colour: 'bad',
        },
      ],
    },
    {
      id: 'api',
      title: 'The API',
      unit: 'requests',
      help: 'Requests that the API serves, requests in its queue, and requests that leaky buckets delay.',
      series: [
        { label: 'in progress', metric: 'api.busyWorkers', stat: 'mean', colour: 'calm' },
        { label: 'queued', metric: 'api.queueLength', stat: 'mean', colour: 'warn' },
        {
          label: 'delayed',
          metric: ['g1.held', 'g2.held', 'g3.held', 'g4.held'],
          stat: 'mean',
          colour: 'muted',
        },
      ],
    },
  ],
  victims: ['clients'],
  mainKnobs: [
    'gateways.limiter',
    'gateways.limiterAlgorithm',
    'gateways.scope',
    'gateways.limiterBurst',
    'gateways.storeDown',
  ],
  views: ['space-time'],
  invariants: ['limit-holds', 'no-needless-refusal', 'no-crowded-window'],
  experiments,
  code: [
    { title: 'Token bucket', file: 'patterns/rate-limiting/token-bucket.ts', functions: ['tryConsume'] },
    { title: 'Leaky bucket', file: 'patterns/rate-limiting/leaky-bucket.ts', functions: ['tryEnqueue'] },
    { title: 'Fixed window', file: 'patterns/rate-limiting/fixed-window.ts', functions: ['tryCount'] },
    { title: 'Sliding window log', file: 'patterns/rate-limiting/sliding-log.ts', functions: ['tryAppend'] },
    {
      title: 'Sliding window counter',
      file: 'patterns/rate-limiting/sliding-counter.ts',
      functions: ['tryCountWeighted'],
    },
    { title: 'GCRA', file: 'patterns/rate-limiting/gcra.ts', functions: ['tryConform'] },
    { title: 'A limiter for one key', file: 'patterns/rate-limiting/limiter.ts' },
    { title: 'Limiters by key', file: 'patterns/rate-limiting/limiters.ts' },
    { title: 'Headers', file: 'patterns/rate-limiting/headers.ts' },
    {
      title: 'Workers and queue',
      file: 'nodes/serving/service/admission.ts',
      functions: ['canQueue'],
    },
  ],
};
