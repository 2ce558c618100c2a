import type { Lab } from '../../scenario/lab/types';
import type { ScenarioNode } from '../../scenario/system/types';
import { GOODS, PAGES } from '../shop-names';
import { experiments } from './experiments';

/** One of the levels: its place, the next level, its capacity, and its time to live. */
function level(
  id: string,
  at: ScenarioNode['at'],
  next: string,
  capacity: number,
  ttlMs: number,
  params: ScenarioNode['params'] = {},
): ScenarioNode {
  return {
    id,
    kind: 'cache-level',
    at,
    params: { next, capacity, ttlMs, lookupTimeMs: 1, ...params },
  };
}

const MORE_GOODS = 'cups jars mats pans toys vases kites oars nets pots bells caps fans keys mugs ties'.split(
  ' ',
);

const LEVELS = [
  { id: 'browser', name: 'Browser' },
  { id: 'cdn', name: 'CDN' },
  { id: 'proxy', name: 'Proxy' },
  { id: 'apps', name: 'Apps' },
  { id: 'shared', name: 'Shared level' },
  { id: 'buffer', name: 'Buffer pool' },
] as const;

export const lab: Lab = {
  invitation: {
    is: 'A read passes up to six caches before it reaches the disk.',
    try: 'Crash the disk and see how many reads still succeed.',
  },
  firstBreak: 'crash disk',
  opening: {
    cards: ['clients', ...LEVELS.map(({ id }) => id), 'disk'],
    columns: [1, LEVELS.length + 1],
    opened: [
      { id: 'clients', shows: ['cache-level:page'], wide: 0.26, high: 0.6 },
      ...LEVELS.map(({ id }) => ({
        id,
        shows: ['funnel'],
        ...((id === 'apps' || id === 'shared') && { asOne: true as const }),
      })),
      { id: 'disk', shows: ['funnel'] },
    ],
  },
  names: {
    keys: [...PAGES, ...GOODS.slice(1), ...MORE_GOODS],
    words: {
      browser: 'on the device',
      cdn: 'in the reader’s city',
      proxy: 'reverse proxy',
      app1: 'in-process cache',
      app2: 'in-process cache',
      shared1: 'distributed cache',
      shared2: 'distributed cache',
      buffer: 'database buffer pool',
    },
  },
  scenario: {
    version: 2,
    title: 'Multi-level cache',
    seed: 7,
    pace: 1,
    nodes: [
      {
        id: 'clients',
        kind: 'traffic-source',
        at: [0, 0],
        params: { to: 'browser', ratePerSec: 40, clients: 8, keys: 200, keySkew: 1, timeoutMs: 6000 },
      },
      level('browser', [0, 180], 'cdn', 80, 10_000, { isPrivate: true, timeoutMs: 5500 }),
      // A CDN has many edges, and a write seldom passes the reader's.
      level('cdn', [0, 360], 'proxy', 24, 20_000, { onWrite: 'nothing', timeoutMs: 5000 }),
      level('proxy', [260, 290], 'apps', 24, 20_000, { spread: 'inTurn', timeoutMs: 2200 }),
      ...[0, 1].map((i) => ({
        ...level(`app${i + 1}`, [520, 200 + i * 180], 'shared', 40, 20_000, {
          spread: 'byKey',
          around: 'buffer',
          timeoutMs: 1000,
        }),
        group: 'apps',
      })),
      ...[0, 1].map((i) => ({
        ...level(`shared${i + 1}`, [780, -60 + i * 150], 'buffer', 64, 20_000, {
          peers: 'shared',
          timeoutMs: 800,
        }),
        group: 'shared',
      })),
      level('buffer', [1040, 240], 'disk', 100, 0, { isOrigin: true, timeoutMs: 600 }),
      {
        id: 'disk',
        kind: 'database',
        at: [1040, 420],
        params: {
          workers: 4,
          queueCapacity: 50,
          serviceTimeMs: 40,
          writeTimeMs: 40,
          serviceShape: 'erlang2',
        },
      },
    ],
    links: [
      { between: ['clients', 'browser'], latencyMs: 20 },
      { between: ['browser', 'cdn'], latencyMs: 40 },
      { between: ['cdn', 'proxy'], latencyMs: 80 },
      { between: ['proxy', 'app1'], latencyMs: 30 },
      { between: ['proxy', 'app2'], latencyMs: 30 },
      { between: ['app1', 'shared1'], latencyMs: 30 },
      { between: ['app1', 'shared2'], latencyMs: 30 },
      { between: ['app2', 'shared1'], latencyMs: 30 },
      { between: ['app2', 'shared2'], latencyMs: 30 },
      { between: ['shared1', 'shared2'], latencyMs: 30 },
      { between: ['app1', 'buffer'], latencyMs: 30 },
      { between: ['app2', 'buffer'], latencyMs: 30 },
      { between: ['shared1', 'buffer'], latencyMs: 30 },
      { between: ['shared2', 'buffer'], latencyMs: 30 },
      { between: ['buffer', 'disk'], latencyMs: 20 },
    ],
  },
  network: {
    spans: [
      ['clients', 'browser', 'machine'],
      ['browser', 'cdn', 'user'],
      ['cdn', 'proxy', 'regions'],
      ['proxy', 'apps', 'zone'],
      ['apps', 'shared', 'zone'],
      ['shared', 'shared', 'zone'],
      ['apps', 'buffer', 'zone'],
      ['shared', 'buffer', 'zone'],
      ['buffer', 'disk', 'machine'],
    ],
  },
  knobs: [
    ...LEVELS.map(({ id, name }) => ({ target: `${id}.on`, title: `${name} on`, section: 'Levels' })),
    { target: 'apps.spread', title: 'Apps query the shared level', section: 'Shared level' },
    { target: 'shared.copiesToPeers', section: 'Shared level' },
    { target: 'apps.takes', title: 'App caches are', section: 'Shared level' },
    { target: 'clients.ratePerSec', range: [1, 400], section: 'Traffic' },
    { target: 'clients.keys', range: [1, 100_000], section: 'Traffic' },
    { target: 'clients.keySkew', section: 'Traffic' },
    { target: 'clients.writeRatio', section: 'Traffic' },
    ...LEVELS.map(({ id, name }) => ({
      target: `${id}.capacity`,
      title: `Capacity: ${name}`,
      range: [1, 100_000] as const,
      section: 'Sizes',
    })),
    ...LEVELS.slice(0, -1).map(({ id, name }) => ({
      target: `${id}.ttlMs`,
      title: `${name} TTL`,
      range: [0, 3_600_000] as const,
      section: 'TTLs',
    })),
    { target: 'apps.onWrite', section: 'Writes' },
    { target: 'cdn.agesAnew', title: 'CDN resets the age', section: 'Deliberate bugs' },
    { target: 'proxy.agesAnew', title: 'Proxy resets the age', section: 'Deliberate bugs' },
    { target: 'apps.agesAnew', title: 'Apps reset the age', section: 'Deliberate bugs' },
    { target: 'disk.serviceTimeMs', range: [0.1, 2000], section: 'Disk', title: 'Read latency' },
  ],
  // Every read passes the browser, also while its cache is off. So one that fails further down is a miss.
  hits: { of: 'all levels', over: 'browser.lookups' },
  charts: [
    {
      id: 'answered',
      title: 'Responses by level',
      unit: '',
      help: 'Fraction of all responses that each level served from its cache. The rest came from the disk.',
      top: 1,
      series: [
        { label: 'browser', metric: 'browser.hits', stat: 'ratio', over: 'reads' },
        { label: 'cdn', metric: 'cdn.hits', stat: 'ratio', over: 'reads' },
        { label: 'proxy', metric: 'proxy.hits', stat: 'ratio', over: 'reads' },
        { label: 'apps', metric: ['app1.hits', 'app2.hits'], stat: 'ratio', over: 'reads' },
        { label: 'shared', metric: ['shared1.hits', 'shared2.hits'], stat: 'ratio', over: 'reads' },
        { label: 'buffer pool', metric: 'buffer.hits', stat: 'ratio', over: 'reads' },
      ],
    },
    {
      id: 'disk',
      title: 'Disk',
      unit: '/s',
      help: 'Client reads, and reads that reach the disk.',
      series: [
        { label: 'client reads', metric: 'requests.arrived', stat: 'rate', colour: 'muted' },
        { label: 'disk reads', metric: 'disk.reads', stat: 'rate', colour: 'warn' },
      ],
    },
    {
      id: 'stale',
      title: 'Stale reads',
      unit: '',
      help: 'Fraction of reads that returned a value older than the last write acknowledged before they began.',
      series: [{ label: 'stale', metric: 'staleReads', stat: 'ratio', over: 'reads', colour: 'bad' }],
    },
  ],
  mainKnobs: ['browser.on', 'cdn.on', 'proxy.on', 'buffer.on'],
  views: ['space-time'],
  invariants: ['no-copy-too-old', 'no-stale-read'],
  outcomes: [
    {
      id: 'stale-read',
      title: 'A stale read',
      help: 'A read returns a value older than the last write acknowledged before it began.',
      when: { metric: 'staleReads', above: 0 },
    },
    {
      id: 'read-failed',
      title: 'A failed read',
      help: 'Neither the next level nor the bypass responds in time.',
      when: { metric: 'requests.timedOut', above: 0 },
    },
  ],
  experiments,
  code: [
    { title: 'Node', file: 'nodes/caching/cache-level/requests.ts', functions: ['handleRead'] },
    { title: 'Levels', file: 'patterns/cache-levels/level.ts', functions: ['putEntry'] },
  ],
};
