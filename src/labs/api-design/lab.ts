import type { Lab } from '../../scenario/lab/types';
import type { ScenarioNode } from '../../scenario/system/types';
import { experiments } from './experiments';

const CLIENTS: readonly (readonly [id: string, params: ScenarioNode['params']])[] = [
  ['shoppers', { job: 'reads', users: 8, thinkTimeMs: 600, breaker: true }],
  ['exporter', { job: 'pages', users: 1, thinkTimeMs: 100, thinkShape: 'constant' }],
  ['clerks', { job: 'stock', users: 3, thinkTimeMs: 700 }],
  ['supplier', { job: 'range', users: 1, thinkTimeMs: 400, thinkShape: 'erlang4' }],
];

const ofAll = (metric: string): string[] => CLIENTS.map(([id]) => `${id}.${metric}`);

export const lab: Lab = {
  invitation: {
    is: 'Four clients use the API of a shop. When it fails, it returns 200 OK with “success: false”.',
    try: 'Crash db and see which client counts an error.',
  },
  firstBreak: 'crash db',
  scenario: {
    version: 2,
    title: 'API design',
    seed: 1,
    pace: 1,
    nodes: [
      ...CLIENTS.map(([id, params], row): ScenarioNode => {
        return { id, kind: 'api-client', at: [0, 160 * row], params: { to: 'api', ...params } };
      }),
      { id: 'api', kind: 'api-service', at: [360, 240], params: { database: 'db', errors: 'always200' } },
      {
        id: 'db',
        kind: 'database',
        at: [720, 240],
        params: { workers: 8, serviceTimeMs: 5, rowTimeMs: 0.1, serviceShape: 'uniform' },
      },
    ],
    links: [
      ...CLIENTS.map(([id]) => ({ between: [id, 'api'] as const, latencyMs: 60 })),
      { between: ['api', 'db'], latencyMs: 10 },
    ],
  },
  network: {
    spans: [...CLIENTS.map(([id]) => [id, 'api', 'user'] as const), ['api', 'db', 'zone']],
    // A task no longer travels for 140 ms per request, so its user pauses for that time and offers the same load. A
    // third of the shoppers' reads are cache hits, a clerk sends two requests, and the supplier one or two.
    knobs: {
      'shoppers.thinkTimeMs': 690,
      'exporter.thinkTimeMs': 240,
      'clerks.thinkTimeMs': 980,
      'supplier.thinkTimeMs': 610,
    },
  },
  knobs: [
    { target: 'api.errors', section: 'Errors' },
    { target: 'shoppers.retry', title: 'Shoppers retry', section: 'Errors' },
    { target: 'shoppers.breaker', title: 'Shoppers’ circuit breaker', section: 'Errors' },
    { target: 'shoppers.expectsEnvelope', title: 'Shoppers expect an envelope', section: 'Errors' },
    { target: 'supplier.sendsKey', section: 'Errors' },
    { target: 'api.paging', section: 'Pagination' },
    { target: 'api.order', section: 'Pagination' },
    { target: 'exporter.pageSize', section: 'Pagination' },
    { target: 'api.products', range: [20, 1000], section: 'Pagination' },
    { target: 'supplier.changes', section: 'Pagination' },
    { target: 'clerks.sendsMatch', section: 'ETags' },
    { target: 'api.demandsMatch', section: 'ETags' },
    { target: 'clerks.products', title: 'Products that clerks edit', range: [1, 20], section: 'ETags' },
    { target: 'shoppers.revalidates', section: 'ETags' },
    { target: 'api.maxAgeSec', range: [0, 300], section: 'ETags' },
    { target: 'shoppers.version', title: 'Shoppers’ API version', section: 'Versions and links' },
    { target: 'shoppers.versionIn', section: 'Versions and links' },
    { target: 'api.retiresV1', section: 'Versions and links' },
    { target: 'api.proxyDrops', section: 'Versions and links' },
    { target: 'api.hasMoved', section: 'Versions and links' },
    { target: 'shoppers.followsLinks', section: 'Versions and links' },
    { target: 'shoppers.users', title: 'Shoppers', range: [0, 100], section: 'Traffic' },
    { target: 'exporter.users', title: 'Exporters', range: [0, 5], section: 'Traffic' },
    { target: 'clerks.users', title: 'Clerks', range: [0, 20], section: 'Traffic' },
    { target: 'supplier.users', title: 'Suppliers', range: [0, 5], section: 'Traffic' },
  ],
  mainKnobs: ['api.errors', 'api.paging', 'api.order', 'clerks.sendsMatch'],
  presets: [
    {
      id: 'careful',
      title: 'By the standards',
      help: 'Problem details with an error status, and no update without If-Match.',
      knobs: { 'api.errors': 'problem', 'api.demandsMatch': true },
    },
    {
      id: 'first-draft',
      title: 'A first draft',
      help: 'Offset pagination, no conditional requests and no idempotency keys.',
      knobs: {
        'api.paging': 'offset',
        'clerks.sendsMatch': false,
        'shoppers.revalidates': false,
        'supplier.sendsKey': false,
      },
    },
  ],
  charts: [
    {
      id: 'errors',
      title: 'Hidden failures',
      unit: '/s',
      help: 'Failures that were sent as 200 OK. The error rate counts status codes, so it misses them.',
      series: [{ label: 'as 200 OK', metric: ofAll('hiddenFailures'), stat: 'rate', colour: 'bad' }],
    },
    {
      id: 'defences',
      title: 'Retries and breaker',
      unit: '/s',
      help: 'Retries, and requests that an open breaker has rejected.',
      series: [
        { label: 'retries', metric: ofAll('retries'), stat: 'rate', colour: 'calm' },
        { label: 'rejected by the breaker', metric: 'shoppers.stopped', stat: 'rate', colour: 'warn' },
      ],
    },
    {
      id: 'rows',
      title: 'Rows read for pages',
      unit: '/s',
      help: 'Rows that db reads for lists, including those that an offset skips.',
      series: [{ label: 'rows', metric: 'api.rowsListed', stat: 'rate', colour: 'calm' }],
    },
    {
      id: 'updates',
      title: 'Stock updates',
      unit: '/s',
      help: 'Acknowledged updates, those that got 412, and those that overwrote another one.',
      series: [
        { label: 'acknowledged', metric: 'clerks.updates', stat: 'rate', colour: 'calm' },
        { label: '412', metric: 'clerks.conflicts', stat: 'rate', colour: 'warn' },
        { label: 'lost updates', metric: 'clerks.overwrites', stat: 'rate', colour: 'bad' },
      ],
    },
    {
      id: 'bytes',
      title: 'Response body size',
      unit: 'B/s',
      help: 'Bytes in the bodies of all responses. A 304 has none.',
      series: [{ label: 'bodies', metric: 'api.bodyBytes', stat: 'rate', colour: 'calm' }],
    },
  ],
  opening: {
    cards: ['shoppers', 'api', 'db'],
    columns: [1, 1, 1],
    opened: [
      { id: 'shoppers', apart: 180 },
      { id: 'api', wide: 2.6, high: 1.8 },
    ],
  },
  views: ['matrix', 'exchange', 'space-time'],
  tableTitle: 'Responses by client',
  invariants: ['failures-have-their-status', 'pages-complete', 'no-blind-overwrite'],
  experiments,
  code: [
    { title: 'Errors', file: 'patterns/http-api/errors.ts', functions: ['errorResponse'] },
    {
      title: 'Conditional requests',
      file: 'patterns/http-api/conditions.ts',
      functions: ['failedCondition'],
    },
    { title: 'Pagination', file: 'patterns/http-api/paging.ts', functions: ['pageOf'] },
    { title: 'Versions', file: 'patterns/http-api/versions.ts', functions: ['findVersion'] },
    { title: 'Writes', file: 'nodes/http-api/api-service/writing.ts' },
  ],
};
