import type { Lab } from '../../scenario/lab/types';
import type { ChartSeries } from '../../scenario/lab/chart-spec';
import type { ScenarioNode } from '../../scenario/system/types';
import { withSpares } from '../spares';
import { experiments } from './experiments';

const orderServers: ScenarioNode[] = [1, 2].map((i) => ({
  id: `orders-${i}`,
  kind: 'service',
  group: 'order-servers',
  at: [900, 170 + (i - 1) * 170],
  params: { workers: 4, serviceTimeMs: 50 },
}));

function own(label: string, statuses: readonly number[], colour: ChartSeries['colour']): ChartSeries {
  return { label, metric: statuses.map((status) => `gateway.status${status}`), stat: 'rate', colour };
}

export const lab: Lab = {
  invitation: {
    is: 'users and a bot reach products and orders through gateway. auth checks the token of each request.',
    try: 'Crash auth and see what gateway returns to users.',
  },
  firstBreak: 'crash auth',
  scenario: withSpares('order-servers', ['orders-3', 'orders-4'], {
    version: 2,
    title: 'API gateway',
    seed: 2,
    pace: 1,
    nodes: [
      {
        id: 'users',
        kind: 'token-client',
        at: [0, 80],
        params: { to: 'gateway', ratePerSec: 30, users: 20 },
      },
      {
        id: 'bot',
        kind: 'token-client',
        at: [0, 260],
        params: { to: 'gateway', ratePerSec: 2, firstUser: 99, floodSpreads: true },
      },
      {
        id: 'gateway',
        kind: 'api-gateway',
        at: [300, 170],
        params: {
          routes: 'products orders',
          readOnly: 'products',
          personal: 'orders',
          tokens: 'asks',
          auth: 'auth',
          addressLimit: true,
          userLimit: true,
          breaker: true,
          // One of two servers may fail without opening the breaker of their route.
          breakerFailureRatio: 0.8,
          retry: true,
          retryAttempts: 2,
        },
      },
      {
        id: 'auth',
        kind: 'auth-service',
        at: [600, -80],
        params: { workers: 4, serviceTimeMs: 40, serviceShape: 'erlang4', queueCapacity: 20 },
      },
      { id: 'products', kind: 'service', at: [600, 90], params: { workers: 4, serviceTimeMs: 30 } },
      {
        id: 'orders',
        kind: 'balancer',
        at: [600, 260],
        params: { servers: 'order-servers', serverTimeoutMs: 800 },
      },
      ...orderServers,
    ],
    links: [
      { between: ['users', 'gateway'], latencyMs: 60 },
      { between: ['bot', 'gateway'], latencyMs: 60 },
      ...['auth', 'products', 'orders'].map((id) => ({ between: ['gateway', id] as const, latencyMs: 40 })),
      ...orderServers.map(({ id }) => ({ between: ['orders', id] as const, latencyMs: 40 })),
    ],
  }),
  network: {
    spans: [
      ['users', 'gateway', 'user'],
      ['bot', 'gateway', 'user'],
      ['gateway', 'auth', 'zone'],
      ['gateway', 'products', 'zone'],
      ['gateway', 'orders', 'zone'],
      ['orders', 'order-servers', 'zone'],
    ],
  },
  knobs: [
    { target: 'gateway.order', section: 'Checks' },
    { target: 'gateway.addressLimit', section: 'Checks' },
    { target: 'gateway.addressPerSec', range: [1, 1000], section: 'Checks' },
    { target: 'gateway.userLimit', section: 'Checks' },
    { target: 'gateway.userPerSec', range: [1, 1000], section: 'Checks' },
    { target: 'gateway.burst', range: [1, 1000], section: 'Checks' },
    { target: 'gateway.largestBody', range: [100, 10_000_000], section: 'Checks' },
    { target: 'gateway.blamesToken', section: 'Checks' },
    { target: 'gateway.cache', section: 'Forwarding' },
    { target: 'gateway.cacheMs', range: [100, 60_000], section: 'Forwarding' },
    { target: 'gateway.keysByUser', section: 'Forwarding' },
    { target: 'gateway.timeoutMs', range: [50, 3000], section: 'Forwarding' },
    { target: 'gateway.breaker', section: 'Forwarding' },
    { target: 'gateway.retry', section: 'Forwarding' },
    { target: 'auth.workers', title: 'auth workers', range: [1, 40], section: 'Services' },
    { target: 'auth.queueCapacity', title: 'auth queue size', range: [0, 1000], section: 'Services' },
    { target: 'products.failureRatio', title: 'products error rate', section: 'Services' },
    { target: 'users.ratePerSec', title: 'Traffic from users', range: [0, 200], section: 'Traffic' },
    { target: 'bot.floodPerSec', range: [1, 5000], section: 'Traffic' },
    { target: 'bot.users', title: 'IP addresses of the bot', section: 'Traffic' },
  ],
  mainKnobs: [
    'gateway.order',
    'gateway.addressLimit',
    'gateway.blamesToken',
    'gateway.cache',
    'gateway.keysByUser',
  ],
  charts: [
    {
      id: 'refusals',
      title: 'Rejected by the gateway',
      unit: '/s',
      help: 'Responses per second with a client error (4xx).',
      series: [
        own('401 unauthorized', [401], 'bad'),
        own('429 rate limited', [429], 'warn'),
        own('403, 404, 405, 413', [403, 404, 405, 413], 'muted'),
      ],
    },
    {
      id: 'errors',
      title: 'Errors',
      unit: '/s',
      help: 'Errors per second that the gateway generates, and upstream errors that it passes on.',
      series: [
        { label: '500 from upstream', metric: 'gateway.serviceError', stat: 'rate', colour: 'calm' },
        own('502 bad gateway', [502], 'muted'),
        own('503 unavailable', [503], 'bad'),
        own('504 timeout', [504], 'warn'),
      ],
    },
    {
      id: 'auth',
      title: 'Load on auth',
      unit: '/s',
      help: 'Token checks, requests rejected by a full queue, and login attempts, per second.',
      series: [
        { label: 'tokens checked', metric: 'auth.checks', stat: 'rate', colour: 'calm' },
        { label: 'queue full', metric: 'auth.requests.rejected', stat: 'rate', colour: 'bad' },
        { label: 'login attempts', metric: 'users.logins', stat: 'rate', colour: 'warn' },
      ],
    },
    {
      id: 'cache',
      title: 'Cache',
      unit: '/s',
      help: 'Reads per second that are served from the cache or coalesced, and responses that reach the wrong user.',
      series: [
        { label: 'cached or coalesced', metric: 'gateway.shared', stat: 'rate', colour: 'calm' },
        { label: 'to the wrong user', metric: 'users.foreignPages', stat: 'rate', colour: 'bad' },
      ],
    },
  ],
  victims: ['users'],
  opening: {
    cards: ['auth', 'gateway'],
    columns: [2],
    opened: [{ id: 'auth', shows: ['workers'], high: 0.3 }, { id: 'gateway' }],
  },
  views: ['exchange', 'matrix', 'waterfall'],
  tableTitle: 'Statuses by path',
  invariants: ['one-status-each', 'own-answers-only'],
  experiments,
  code: [
    { title: 'The pipeline', file: 'nodes/edge/api-gateway/passing.ts', functions: ['runStages'] },
    { title: 'Stage order', file: 'patterns/edge/stages.ts' },
    { title: 'The stages', file: 'nodes/edge/api-gateway/checks.ts', functions: ['limitByUser'] },
    { title: 'Token bucket', file: 'patterns/rate-limiting/token-bucket.ts', functions: ['tryConsume'] },
    { title: 'Causes and statuses', file: 'patterns/edge/statuses.ts' },
    { title: 'Routes', file: 'patterns/edge/routes.ts' },
    { title: 'Shared responses', file: 'patterns/edge/sharing.ts' },
    { title: 'Forwarding', file: 'nodes/edge/api-gateway/forwarding.ts' },
  ],
};
