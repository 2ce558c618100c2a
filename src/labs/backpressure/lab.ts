import type { Lab } from '../../scenario/lab/types';
import { experiments } from './experiments';

const steady = { serviceShape: 'constant', itemKb: 100 };

export const lab: Lab = {
  invitation: {
    is: 'Clients hand items to reader, which responds at once and passes them on to parser and writer.',
    try: 'Make writer slow and see where the items wait.',
  },
  firstBreak: 'slow writer 5',
  opening: { opened: [{ id: 'reader' }, { id: 'inner' }] },
  scenario: {
    version: 2,
    title: 'Backpressure',
    seed: 7,
    pace: 1,
    nodes: [
      {
        id: 'clients',
        kind: 'traffic-source',
        at: [0, 0],
        params: { to: 'reader', ratePerSec: 14, clients: 100, timeoutMs: 5000 },
      },
      {
        id: 'reader',
        kind: 'stage',
        at: [265, 0],
        params: { ...steady, downstream: 'parser', policy: 'shed', bound: 20, workers: 6, serviceTimeMs: 40 },
      },
      {
        id: 'parser',
        kind: 'stage',
        group: 'inner',
        at: [530, 0],
        params: { ...steady, downstream: 'writer', policy: 'credits', workers: 6, serviceTimeMs: 40 },
      },
      {
        id: 'writer',
        kind: 'stage',
        group: 'inner',
        at: [795, 0],
        params: { ...steady, policy: 'credits', workers: 2, serviceTimeMs: 100 },
      },
    ],
    links: [
      { between: ['clients', 'reader'], latencyMs: 60 },
      { between: ['reader', 'parser'], latencyMs: 60 },
      { between: ['parser', 'writer'], latencyMs: 60 },
    ],
  },
  network: {
    spans: [
      ['clients', 'reader', 'zone'],
      ['reader', 'parser', 'zone'],
      ['parser', 'writer', 'zone'],
    ],
  },
  knobs: [
    { target: 'reader.policy', title: 'Reader overflow', section: 'First stage' },
    { target: 'reader.bound', title: 'First stage’s buffer', range: [0, 10_000], section: 'First stage' },
    { target: 'reader.relaysRejections', title: 'Reader relays rejections', section: 'First stage' },
    { target: 'inner.policy', title: 'Mid-stage overflow', section: 'Between stages' },
    { target: 'inner.bound', title: 'Buffers between stages', range: [0, 10_000], section: 'Between stages' },
    { target: 'parser.relaysRejections', title: 'Parser relays rejections', section: 'Between stages' },
    { target: 'inner.batch', range: [1, 1000], section: 'Between stages' },
    { target: 'parser.ignoresDemand', section: 'Between stages' },
    { target: 'writer.forgetsRequested', section: 'Between stages' },
    { target: 'writer.policy', title: 'Writer overflow', section: 'Writer' },
    { target: 'writer.bound', title: 'Writer buffer', range: [0, 10_000], section: 'Writer' },
    { target: 'writer.workers', range: [1, 20], section: 'Writer' },
    { target: 'writer.serviceTimeMs', range: [1, 10_000], section: 'Writer' },
    { target: 'writer.serviceShape', section: 'Writer' },
    { target: 'writer.itemKb', range: [0, 10_000], section: 'Writer memory' },
    { target: 'writer.memoryMb', range: [1, 10_000], section: 'Writer memory' },
    { target: 'writer.startMs', range: [0, 60_000], section: 'Writer memory' },
    { target: 'links.latencyMs', title: 'Link latency', range: [0, 1000], section: 'Traffic' },
    { target: 'clients.ratePerSec', range: [0, 200], section: 'Traffic' },
    { target: 'clients.arrivals', section: 'Traffic' },
    { target: 'clients.maxInFlight', range: [0, 1000], section: 'Traffic' },
    { target: 'clients.takesCredits', section: 'Traffic' },
    { target: 'clients.timeoutMs', range: [0, 60_000], section: 'Traffic' },
  ],
  presets: [
    {
      id: 'executor',
      title: 'Java thread pool',
      help: 'Executors.newFixedThreadPool has an unbounded queue. Senders are not slowed down, and the memory fills.',
      knobs: { 'reader.policy': 'unbounded', 'inner.policy': 'unbounded', 'writer.memoryMb': 20 },
    },
    {
      id: 'prefetch',
      title: 'Requests in batches',
      help: 'As Project Reactor does: a stage requests more items when three quarters of the prefetched ones are processed.',
      knobs: { 'inner.bound': 32, 'inner.batch': 24 },
    },
  ],
  successes: 'items accepted',
  charts: [
    {
      id: 'flow',
      title: 'Sent and finished',
      unit: '/s',
      help: 'Items that clients send, items that the writer has finished, and items dropped or rejected in any stage.',
      series: [
        { label: 'sent', metric: 'clients.requests.arrived', stat: 'rate', colour: 'muted' },
        { label: 'finished', metric: 'writer.finished', stat: 'rate', colour: 'good' },
        {
          label: 'lost',
          metric: ['reader', 'parser', 'writer'].flatMap((id) => [`${id}.dropped`, `${id}.refused`]),
          stat: 'rate',
          colour: 'bad',
        },
      ],
    },
    {
      id: 'waiting',
      title: 'Queue depth',
      unit: 'items',
      help: 'Items in each buffer, and items of clients that wait for a response.',
      series: [
        { label: 'writer', metric: 'writer.buffered', stat: 'mean', colour: 'warn' },
        { label: 'parser', metric: 'parser.buffered', stat: 'mean', colour: 'good' },
        { label: 'reader', metric: 'reader.buffered', stat: 'mean', colour: 'calm' },
        { label: 'clients', metric: 'clients.inFlight', stat: 'mean', colour: 'muted' },
      ],
    },
    {
      id: 'age',
      title: 'End-to-end latency',
      unit: 'ms',
      help: 'Time from the sending of an item by a client until the writer has finished it.',
      scale: 'log',
      series: [
        { label: 'p50', metric: 'writer.ageMs', stat: 'p50', colour: 'calm' },
        { label: 'p99', metric: 'writer.ageMs', stat: 'p99', colour: 'warn' },
      ],
    },
    {
      id: 'memory',
      title: 'Memory',
      unit: 'MB',
      help: 'Memory that the items in each stage use.',
      series: [
        { label: 'reader', metric: 'reader.memoryMb', stat: 'mean', colour: 'calm' },
        { label: 'parser', metric: 'parser.memoryMb', stat: 'mean', colour: 'good' },
        { label: 'writer', metric: 'writer.memoryMb', stat: 'mean', colour: 'warn' },
      ],
    },
    {
      id: 'blocked',
      title: 'Blocked workers',
      unit: '',
      help: 'Workers that have finished an item and wait until the next stage accepts or requests it.',
      series: [
        { label: 'reader', metric: 'reader.blockedWorkers', stat: 'mean', colour: 'calm' },
        { label: 'parser', metric: 'parser.blockedWorkers', stat: 'mean', colour: 'warn' },
      ],
    },
  ],
  mainKnobs: ['reader.policy', 'inner.policy', 'clients.ratePerSec', 'clients.arrivals'],
  waits: { title: 'until written', of: ['writer'] },
  views: ['space-time'],
  invariants: ['bounded-buffer', 'no-more-than-requested'],
  outcomes: [
    {
      id: 'dies-of-memory',
      title: 'The writer restarts',
      help: 'The writer has crashed, for example for lack of memory, and has lost all its items.',
      when: { metric: 'writer.restarts', above: 0 },
    },
    {
      id: 'refused-at-the-door',
      title: 'A client is rejected',
      help: 'The first stage tells a client that there is no room for its item.',
      when: { metric: 'reader.refused', above: 0 },
      needs: { 'reader.policy': ['shed', 'credits', 'block'] },
    },
  ],
  experiments,
  code: [
    { title: 'The buffer', file: 'patterns/backpressure/buffer.ts', functions: ['offer'] },
    { title: 'Receiver', file: 'patterns/backpressure/subscriber.ts', functions: ['requestItems'] },
    { title: 'Sender', file: 'patterns/backpressure/publisher.ts' },
  ],
};
