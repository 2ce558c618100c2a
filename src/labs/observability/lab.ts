import type { Lab } from '../../scenario/lab/types';
import type { ScenarioLink, ScenarioNode } from '../../scenario/system/types';
import { experiments } from './experiments';

const service = (id: string, at: ScenarioNode['at'], params: ScenarioNode['params']): ScenarioNode => ({
  id,
  kind: 'service',
  group: 'services',
  at,
  params: {
    workers: 100,
    queueCapacity: 100,
    serviceTimeMs: 10,
    serviceShape: 'erlang4',
    downstreamTimeoutMs: 2000,
    measures: true,
    exportsTo: 'collector',
    registersAt: 'registry',
    heartbeatMs: 1000,
    ...params,
  },
});

const services = [
  service('front', [320, 150], { calls: 'auth catalog', callsOnWrite: 'orders', downstreamTimeoutMs: 2500 }),
  service('auth', [640, 300], {}),
  service('catalog', [640, 320], { calls: 'stock', serviceTimeMs: 20 }),
  service('stock', [960, 470], { serviceTimeMs: 30, serviceShape: 'exponential' }),
  service('orders', [640, 340], { calls: 'pay' }),
  service('pay', [960, 490], { serviceTimeMs: 60 }),
];

const link = (a: string, b: string): ScenarioLink => ({ between: [a, b], latencyMs: 50 });

export const lab: Lab = {
  invitation: {
    is: 'Requests pass through up to six services. A trace shows where one request has spent its time.',
    try: 'Make pay slow, and see where the traces of orders spend their time.',
  },
  firstBreak: 'slow pay 10',
  scenario: {
    version: 2,
    title: 'Observability',
    seed: 7,
    pace: 1,
    nodes: [
      {
        id: 'clients',
        kind: 'traffic-source',
        at: [0, 0],
        params: { to: 'front', ratePerSec: 10, writeRatio: 0.25, timeoutMs: 3000 },
      },
      ...services,
      { id: 'collector', kind: 'collector', at: [1280, 620] },
      {
        id: 'metrics',
        kind: 'metrics-store',
        at: [1280, 640],
        params: { targets: 'services', sloOf: 'front', looksUpAt: 'registry', fetchMs: 1000 },
      },
      { id: 'registry', kind: 'registry', at: [1280, 660], params: { knows: 'services' } },
    ],
    links: [
      link('clients', 'front'),
      ...['auth', 'catalog', 'orders'].map((id) => link('front', id)),
      link('catalog', 'stock'),
      link('orders', 'pay'),
      ...services.flatMap(({ id }) => [
        { ...link(id, 'collector'), oneWay: true },
        link(id, 'metrics'),
        link(id, 'registry'),
      ]),
      link('metrics', 'registry'),
    ],
  },
  network: {
    spans: [
      ['clients', 'front', 'user'],
      ['services', 'services', 'zone'],
      ...['collector', 'metrics', 'registry'].map((id) => ['services', id, 'zone'] as const),
      ['metrics', 'registry', 'zone'],
    ],
  },
  knobs: [
    { target: 'pay.failureRatio', title: 'pay error rate', section: 'Services' },
    { target: 'pay.serviceTimeMs', title: 'pay service time', range: [1, 5000], section: 'Services' },
    { target: 'front.failureRatio', title: 'front error rate', section: 'Services' },
    { target: 'front.sampleRatio', section: 'Traces' },
    { target: 'collector.samplesTail', section: 'Traces' },
    { target: 'collector.waitMs', range: [50, 30_000], section: 'Traces' },
    { target: 'collector.slowMs', range: [100, 10_000], section: 'Traces' },
    { target: 'collector.keepRatio', section: 'Traces' },
    { target: 'services.logs', section: 'Logs' },
    { target: 'metrics.allowedRatio', range: [0.0001, 0.1], section: 'Alerts' },
    { target: 'metrics.burnLimit', range: [1, 100], section: 'Alerts' },
    { target: 'metrics.windowSec', range: [6, 360], section: 'Alerts' },
    { target: 'metrics.scrapeMs', range: [100, 10_000], section: 'Alerts' },
    { target: 'metrics.alertsOnSilence', section: 'Alerts' },
    { target: 'catalog.dropsContext', title: 'catalog drops the trace context', section: 'Deliberate bugs' },
    { target: 'metrics.forgetsTargets', section: 'Deliberate bugs' },
    { target: 'clients.ratePerSec', range: [0, 200], section: 'Traffic' },
    { target: 'clients.writeRatio', title: 'Orders', section: 'Traffic' },
    { target: 'clients.mode', section: 'Traffic' },
  ],
  mainKnobs: [
    'pay.failureRatio',
    'front.sampleRatio',
    'collector.samplesTail',
    'metrics.burnLimit',
    'catalog.dropsContext',
  ],
  presets: [
    {
      id: 'roblox',
      title: 'Blind without the registry',
      help: 'As at Roblox in 2021, the monitoring depends on the registry. Crash the registry, and then any service.',
      knobs: { 'metrics.forgetsTargets': true, 'metrics.alertsOnSilence': false },
    },
  ],
  charts: [
    {
      id: 'burn',
      title: 'Burn rate',
      unit: '×',
      help: 'The error rate of front as a multiple of its error budget. The alert fires while both windows are above the threshold.',
      series: [
        { label: 'long window', metric: 'metrics.burnRate', stat: 'last', colour: 'bad' },
        { label: 'short window', metric: 'metrics.shortBurnRate', stat: 'last', colour: 'warn' },
        { label: 'threshold', metric: 'metrics.burnLimit', stat: 'last', colour: 'muted' },
      ],
    },
    {
      id: 'alerts',
      title: 'Alerts',
      unit: '',
      help: 'Firing alerts: on the burn rate, and on missing data.',
      top: 2,
      series: [{ label: 'firing', metric: 'metrics.firing', stat: 'highest', colour: 'bad' }],
    },
    {
      id: 'percentiles',
      title: 'Latency percentiles of front',
      unit: 'ms',
      help: 'What the metrics store estimates from 10 s of histogram buckets, beside the latencies that the simulator has measured.',
      series: [
        { label: 'p50 from buckets', metric: 'metrics.p50Ms', stat: 'last', colour: 'calm' },
        { label: 'p50', metric: 'front.responseTimeMs', stat: 'p50', colour: 'muted' },
        { label: 'p99 from buckets', metric: 'metrics.p99Ms', stat: 'last', colour: 'warn' },
        { label: 'p99', metric: 'front.responseTimeMs', stat: 'p99', colour: 'bad' },
      ],
    },
    {
      id: 'traces',
      title: 'Traces',
      unit: '/s',
      help: 'Requests and errors of clients, and the traces that are kept of them.',
      series: [
        { label: 'requests', metric: 'requests.arrived', stat: 'rate', colour: 'muted' },
        { label: 'traces kept', metric: 'collector.kept', stat: 'rate', colour: 'calm' },
        { label: 'errors', metric: 'errorsPerSec', stat: 'rate', colour: 'bad' },
        { label: 'errors kept', metric: 'collector.errorsKept', stat: 'rate', colour: 'good' },
      ],
    },
  ],
  opening: {
    cards: ['front', 'orders', 'pay', 'collector'],
    columns: [3, 1],
    opened: [
      { id: 'front', shows: ['sampling'], apart: 190, isSpare: true },
      { id: 'collector', wide: 2.8 },
    ],
  },
  views: ['waterfall', 'matrix', 'space-time'],
  tableTitle: 'Service metrics',
  invariants: ['errors-are-kept', 'alert-in-time'],
  experiments,
  code: [
    { title: 'In a service', file: 'nodes/serving/service/telemetry.ts', functions: ['sampleAtHead'] },
    { title: 'Spans and sampling', file: 'patterns/telemetry/spans.ts', functions: ['sampleAtTail'] },
    { title: 'Trace context', file: 'patterns/telemetry/context.ts' },
    { title: 'Histogram buckets', file: 'patterns/telemetry/buckets.ts' },
    { title: 'Burn rate', file: 'patterns/telemetry/burn-rate.ts', functions: ['isBurning'] },
    { title: 'Structured logs', file: 'patterns/telemetry/logs.ts', functions: ['logRequest'] },
  ],
};
