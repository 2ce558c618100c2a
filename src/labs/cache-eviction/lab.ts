import type { Lab } from '../../scenario/lab/types';
import type { ChartSeries, ChartSpec } from '../../scenario/lab/chart-spec';
import { PAGES } from '../shop-names';
import { experiments } from './experiments';

/** Hit ratios of eviction policies among the shadow caches, by title. */
function ratios(policies: Readonly<Record<string, string>>): ChartSeries[] {
  return Object.entries(policies).map(([label, policy]) => ({
    label,
    metric: `shadows.${policy}Ratio`,
    stat: 'mean',
    colour: policy === 'optimum' ? 'muted' : undefined,
  }));
}

const charts: ChartSpec[] = [
  {
    id: 'policies',
    formerId: 'hit-ratio',
    title: 'Hit ratio, last 100 reads',
    unit: '%',
    help: 'Hit ratio over about the last hundred reads: adaptive policies, LRU, and the optimum.',
    top: 100,
    series: ratios({ LRU: 'lru', SIEVE: 'sieve', ARC: 'arc', 'W-TinyLFU': 'tinyLfu', optimum: 'optimum' }),
  },
  {
    id: 'cache-hits',
    title: 'Hit ratio of all keys',
    unit: '',
    top: 1,
    help: 'Fraction of reads that the real cache served itself. It stores a key only after the database has responded, while the shadow caches do so at once. So at high read rates their hit ratios differ.',
    series: [{ label: 'hits', metric: 'cache.hits', stat: 'ratio', over: 'cache.lookups' }],
  },
  {
    id: 'database-load',
    title: 'Database load',
    unit: '/s',
    help: 'Reads per second that missed the cache and went to the database.',
    series: [{ label: 'reads', metric: 'db.reads', stat: 'rate', colour: 'warn' }],
  },
];

export const lab: Lab = {
  invitation: {
    is: 'db has fifty keys. The cache has room for eight, and evicts the least recently used one.',
    try: 'Crash db and see which reads still succeed.',
  },
  firstBreak: 'crash db',
  opening: {
    cards: ['readers', 'cache', 'db'],
    columns: [1, 2],
    opened: [
      { id: 'readers', shows: ['cache:reader'], wide: 0.2, apart: 112, isSpare: true },
      { id: 'cache' },
    ],
  },
  names: {
    keys: [...PAGES.slice(0, 6), 'skis', 'gloves', 'coats', 'sleds', 'boots', 'socks'],
  },
  scenario: {
    version: 2,
    title: 'Cache eviction',
    seed: 7,
    pace: 1,
    nodes: [
      {
        id: 'readers',
        kind: 'traffic-source',
        at: [150, 0],
        params: {
          to: 'cache',
          ratePerSec: 25,
          clients: 50,
          keys: 50,
          keySkew: 0.9,
          keysAhead: 2000,
          timeoutMs: 2000,
        },
      },
      {
        id: 'cache',
        kind: 'cache',
        at: [150, 200],
        params: {
          database: 'db',
          shadows: 'shadows',
          capacity: 8,
          ttlMs: 0,
          lookupTimeMs: 2,
          ignoresWrites: true,
        },
      },
      {
        id: 'db',
        kind: 'database',
        at: [300, 420],
        params: { workers: 4, queueCapacity: 50, serviceTimeMs: 60, serviceShape: 'erlang2' },
      },
      { id: 'shadows', kind: 'shadow-caches', at: [0, 420], params: { ttlMs: 500 } },
    ],
    links: [
      { between: ['readers', 'cache'], latencyMs: 80 },
      { between: ['cache', 'db'], latencyMs: 80 },
      { between: ['cache', 'shadows'], latencyMs: 80, oneWay: true },
    ],
  },
  network: {
    spans: [
      ['readers', 'cache', 'zone'],
      ['cache', 'db', 'zone'],
      ['cache', 'shadows', 'machine'],
    ],
  },
  knobs: [
    { target: 'cache.policy', section: 'Cache' },
    { target: 'cache.capacity', range: [1, 10_000], section: 'Cache' },
    { target: 'cache.ttlMs', range: [0, 3_600_000], section: 'Cache' },
    { target: 'cache.ignoresWrites', section: 'Cache' },
    { target: 'readers.writeRatio', section: 'Reads' },
    { target: 'readers.keyOrder', section: 'Reads' },
    { target: 'readers.changeEvery', range: [1, 10_000], section: 'Reads' },
    { target: 'readers.scanKeys', range: [1, 10_000], section: 'Reads' },
    { target: 'readers.keys', range: [1, 10_000], section: 'Reads' },
    { target: 'readers.keySkew', section: 'Reads' },
    { target: 'readers.ratePerSec', range: [1, 1000], section: 'Reads' },
    { target: 'readers.arrivals', section: 'Reads' },
    { target: 'readers.firstKey', range: [0, 10_000], section: 'Reads', title: 'Working-set shift' },
    { target: 'shadows.ttlMs', range: [10, 120_000], section: 'Shadow caches' },
    { target: 'shadows.breaks', section: 'Shadow caches' },
    { target: 'db.serviceTimeMs', range: [1, 2000], section: 'Database', title: 'Read latency' },
    { target: 'db.workers', range: [1, 100], section: 'Database' },
  ],
  presets: [
    {
      id: 'large',
      title: 'A large cache',
      help: 'Room for 200 of 2,000 keys, and 400 reads per second. There are too many slots to draw, so the Race view shows a line chart.',
      knobs: {
        'cache.capacity': 200,
        'readers.keys': 2000,
        'readers.ratePerSec': 400,
        'db.serviceTimeMs': 5,
        'shadows.ttlMs': 2000,
      },
    },
    {
      id: 'scans',
      title: 'Scans',
      help: 'After every 30 reads come eight keys that are never read again.',
      knobs: {
        'readers.keySkew': 1.1,
        'readers.keyOrder': 'scans',
        'readers.changeEvery': 30,
        'readers.scanKeys': 8,
      },
    },
    {
      id: 'loop',
      title: 'A loop',
      help: 'Nine keys are read in a loop, and the cache holds eight.',
      knobs: { 'readers.keyOrder': 'loop', 'readers.keys': 9 },
    },
  ],
  charts,
  mainKnobs: ['cache.policy', 'cache.capacity', 'readers.keyOrder', 'readers.keySkew'],
  victims: ['readers'],
  hits: { of: 'hot keys', over: 'cache.{hits,missedAgain,missedExpired}' },
  views: ['race', 'space-time'],
  invariants: ['cache-within-capacity', 'hits-were-stored', 'optimum-unbeaten'],
  outcomes: [
    {
      id: 'query-turned-away',
      title: 'A rejected query',
      help: 'So many reads miss the cache that the database’s queue is full, and it rejects a query.',
      when: { metric: 'db.requests.rejected', above: 0 },
    },
  ],
  experiments,
  code: [
    { title: 'Cache', file: 'patterns/cache/cache.ts', functions: ['store', 'lookup'] },
    { title: 'LRU', file: 'patterns/cache/lru.ts', functions: ['onLruAccess'] },
    { title: 'LFU', file: 'patterns/cache/lfu.ts', functions: ['onLfuAccess'] },
    { title: 'TTL', file: 'patterns/cache/ttl.ts', functions: ['pickTtlVictim'] },
    { title: 'FIFO', file: 'patterns/cache/fifo.ts', functions: ['pickFifoVictim'] },
    { title: 'Random', file: 'patterns/cache/random.ts', functions: ['pickRandomVictim'] },
    { title: 'All-time LFU', file: 'patterns/cache/all-time-lfu.ts' },
    { title: 'CLOCK', file: 'patterns/cache/clock.ts' },
    { title: 'SIEVE', file: 'patterns/cache/sieve.ts' },
    { title: 'ARC', file: 'patterns/cache/arc.ts' },
    { title: 'W-TinyLFU', file: 'patterns/cache/tiny-lfu.ts' },
    { title: 'Optimum', file: 'patterns/cache/optimum.ts' },
    { title: 'Optimum, in hindsight', file: 'patterns/cache/hindsight.ts' },
  ],
};
