import type { Lab } from '../../scenario/lab/types';
import { GOODS, PRICES } from '../shop-names';
import { withSpares } from '../spares';
import { experiments } from './experiments';
import { overview } from './variants';

const apps = [1, 2, 3];

export const lab: Lab = {
  invitation: {
    is: 'Three servers cache what is in db, and bus tells them what has changed.',
    try: 'Crash bus and see how many reads are stale: out of date.',
  },
  firstBreak: 'crash bus',
  opening: overview,
  names: { keys: GOODS, values: PRICES, words: { thing: 'price' } },
  scenario: withSpares('apps', ['app4', 'app5'], {
    version: 2,
    title: 'Cache invalidation',
    seed: 7,
    pace: 1,
    nodes: [
      {
        id: 'clients',
        kind: 'traffic-source',
        at: [0, 180],
        params: {
          to: 'lb',
          ratePerSec: 40,
          clients: 50,
          keys: 60,
          keySkew: 0.8,
          writeRatio: 0.1,
          timeoutMs: 4000,
        },
      },
      {
        id: 'lb',
        kind: 'balancer',
        at: [280, 180],
        params: { servers: 'apps', strategy: 'random', serverTimeoutMs: 3000 },
      },
      ...apps.map((n, i) => ({
        id: `app${n}`,
        kind: 'cache-level',
        group: 'apps',
        at: [570, i * 180] as const,
        params: {
          next: 'db',
          tells: 'bus',
          onNews: 'invalidate',
          capacity: 60,
          ttlMs: 10_000,
          lookupTimeMs: 1,
          timeoutMs: 1500,
        },
      })),
      {
        id: 'db',
        kind: 'database',
        at: [880, 60],
        params: {
          workers: 4,
          queueCapacity: 50,
          serviceTimeMs: 35,
          writeTimeMs: 25,
          serviceShape: 'erlang2',
        },
      },
      { id: 'bus', kind: 'topic', at: [880, 300], params: { subscribers: 'apps' } },
    ],
    links: [
      { between: ['clients', 'lb'], latencyMs: 40 },
      ...apps.map((n) => ({ between: ['lb', `app${n}`] as const, latencyMs: 40 })),
      ...apps.map((n) => ({ between: [`app${n}`, 'db'] as const, latencyMs: 60 })),
      ...apps.map((n) => ({ between: [`app${n}`, 'bus'] as const, latencyMs: 40 })),
    ],
  }),
  network: {
    spans: [
      ['clients', 'lb', 'user'],
      ['lb', 'apps', 'zone'],
      ['apps', 'db', 'zone'],
      ['apps', 'bus', 'zone'],
    ],
  },
  knobs: [
    { target: 'apps.onNews', section: 'Strategy' },
    { target: 'apps.tags', range: [1, 10_000], section: 'Strategy' },
    { target: 'apps.versioned', section: 'Strategy' },
    { target: 'apps.forgetsNews', section: 'Strategy' },
    { target: 'apps.ttlMs', range: [0, 3_600_000], section: 'Expiry' },
    { target: 'apps.ttlMode', section: 'Expiry' },
    { target: 'apps.capacity', range: [1, 1000], section: 'Expiry' },
    { target: 'clients.ratePerSec', range: [1, 400], section: 'Traffic' },
    { target: 'clients.writeRatio', section: 'Traffic' },
    { target: 'clients.keys', range: [1, 100_000], section: 'Traffic' },
    { target: 'clients.keySkew', section: 'Traffic' },
    { target: 'apps.relatedEvery', section: 'Traffic' },
    { target: 'clients.requestKb', section: 'Traffic' },
    { target: 'lb.strategy', section: 'Traffic' },
    { target: 'db.serviceTimeMs', range: [1, 2000], section: 'Database', title: 'Read latency' },
    { target: 'db.writeTimeMs', range: [1, 2000], section: 'Database' },
  ],
  charts: [
    {
      id: 'stale',
      title: 'Stale reads',
      unit: '',
      help: 'Fraction of reads that returned a value older than the last write acknowledged before they began.',
      series: [{ label: 'stale', metric: 'staleReads', stat: 'ratio', over: 'reads', colour: 'bad' }],
    },
    {
      id: 'stale-for',
      title: 'Age of stale reads',
      unit: 'ms',
      help: 'For stale reads, the time since a newer value was acknowledged; and read latency.',
      series: [
        { label: 'p50', metric: 'staleForMs', stat: 'p50', colour: 'warn' },
        { label: 'p99', metric: 'staleForMs', stat: 'p99', colour: 'bad' },
        { label: 'latency', metric: 'responseTimeMs', stat: 'mean', colour: 'muted' },
      ],
    },
    {
      id: 'hits-by-instance',
      formerId: 'hit-ratio',
      title: 'Hit ratio by instance',
      unit: '',
      help: 'Fraction of reads that an instance served from its local cache.',
      top: 1,
      series: [{ label: '', metric: 'hits', of: 'apps', stat: 'ratio', over: 'lookups' }],
    },
    {
      id: 'database-load',
      title: 'Database load',
      unit: '/s',
      help: 'Reads and writes per second in the database.',
      series: [
        { label: 'reads', metric: 'db.reads', stat: 'rate', colour: 'calm' },
        { label: 'writes', metric: 'db.writes', stat: 'rate', colour: 'warn' },
      ],
    },
  ],
  mainKnobs: ['apps.onNews', 'apps.versioned', 'apps.ttlMs'],
  views: ['space-time'],
  invariants: ['no-stale-read', 'no-copy-too-old'],
  outcomes: [
    {
      id: 'stale-read',
      title: 'A stale read',
      help: 'A read returns a value older than the last write acknowledged before it began.',
      when: { metric: 'staleReads', above: 0 },
    },
  ],
  experiments,
  code: [
    { title: 'Invalidations', file: 'nodes/caching/cache-level/news.ts', functions: ['applyRemoteWrite'] },
    { title: 'Reads', file: 'nodes/caching/cache-level/requests.ts', functions: ['handleRead'] },
    { title: 'Cache entries', file: 'patterns/cache-levels/level.ts', functions: ['putEntry'] },
    { title: 'Expiry', file: 'patterns/cache/cache.ts', functions: ['lookup', 'nextDeadline'] },
    { title: 'Topic', file: 'nodes/pub-sub/topic/index.ts' },
  ],
};
