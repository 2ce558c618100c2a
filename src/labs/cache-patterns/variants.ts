import type { Counted } from '../../scenario/lab/lesson';
import type { Opening } from '../../scenario/lab/types';
import type { Variant, Variants } from '../../scenario/lab/variants';
import { COHERENCE, DAX, situations } from './situations';

const BUILDERS_LIBRARY = {
  title: 'Amazon Builders’ Library: Caching challenges and strategies',
  url: 'https://aws.amazon.com/builders-library/caching-challenges-and-strategies/',
};
const BEST_PRACTICES = {
  title: 'AWS: Caching best practices',
  url: 'https://aws.amazon.com/caching/best-practices/',
};

/** Every link is drawn. */
export const overview: Opening = {
  cards: ['clients', 'app', 'cache', 'db'],
  columns: [2, 2],
  opened: [
    { id: 'app', shows: ['application:paths'], wide: 0.36, apart: 196 },
    { id: 'cache', high: 1.5, below: 56 },
    { id: 'db', shows: ['values'] },
  ],
};

/** The application talks only to the cache. */
export const inlineCache: Opening = {
  cards: ['clients', 'app', 'cache', 'db'],
  columns: [2, 1, 1],
  opened: [
    { id: 'app', shows: ['application:writer'], wide: 0.64, apart: 176, isSpare: true },
    { id: 'cache', high: 1.15, apart: 196 },
    { id: 'db', shows: ['values'], wide: 0.85 },
  ],
  unused: [['app', 'db']],
};

/** The application talks to both, and the cache never to the database. */
const sideCache: Opening = {
  cards: ['cache', 'clients', 'app', 'db'],
  columns: [1, 2, 1],
  opened: [
    { id: 'cache', apart: 196 },
    { id: 'app', shows: ['application:paths'], wide: 0.7, apart: 176 },
    { id: 'db', shows: ['values'], wide: 0.85 },
  ],
  unused: [['cache', 'db']],
};

const readLatency: Counted = {
  title: 'Mean read latency',
  says: 'ms per read',
  metric: 'app.readTimeMs',
  isCost: true,
  stat: 'mean',
};
const slowDatabase = { button: 'Slow the database', inputs: ['0s..6s slow db 8'] };

export const writeThrough: Variant = {
  id: 'write-through',
  title: 'Write-through',
  summary: 'The cache passes each write to the database, and acknowledges it only when it is stored.',
  brief: 'Writes cache and db, then acks.',
  chooseWhen: { says: 'a value is read right after its write', source: DAX },
  knobs: { 'app.strategy': 'writeThrough' },
  when: { 'app.strategy': 'writeThrough', 'app.writesInParallel': false },
  fault: slowDatabase,
  figure: {
    title: 'Mean write latency',
    says: 'ms per write',
    metric: 'app.writeTimeMs',
    stat: 'mean',
    isCost: true,
  },
  code: ['handleWrite', 'afterDatabaseWrite', 'readThrough'],
};

export const cacheAside: Variant = {
  id: 'cache-aside',
  title: 'Cache-aside',
  summary: 'After a miss, the application reads the database and fills the cache itself.',
  brief: 'The app loads and invalidates.',
  chooseWhen: { says: 'requests must survive a cache outage', source: BUILDERS_LIBRARY },
  usual: BEST_PRACTICES,
  keywords: ['look-aside', 'lazy loading'],
  knobs: { 'app.strategy': 'cacheAside' },
  diagram: sideCache,
  fault: { button: 'Crash the cache', inputs: ['0s..2.3s crash cache'] },
  figure: readLatency,
  code: ['cacheAsideRead', 'writeThenInvalidate'],
};

export const readThrough: Variant = {
  id: 'read-through',
  title: 'Read-through',
  summary: 'The application reads only from the cache, which loads a missing key from the database.',
  brief: 'The cache loads; writes delete.',
  chooseWhen: { says: 'loading logic should stay out of the app', source: BUILDERS_LIBRARY },
  knobs: { 'app.strategy': 'readThrough' },
  diagram: overview,
  fault: slowDatabase,
  figure: readLatency,
  code: ['readThrough', 'writeThenInvalidate'],
};

export const variants: Variants = {
  title: 'Strategy',
  question: 'Which strategy suits which reads and writes?',
  situations,
  list: [
    {
      id: 'write-behind',
      title: 'Write-behind',
      summary: 'The cache acknowledges a write at once, and flushes it to the database later.',
      brief: 'Acks at once, writes db later.',
      chooseWhen: { says: 'fast writes matter more than durability', source: COHERENCE },
      keywords: ['write-back'],
      knobs: {},
      when: { 'app.strategy': 'writeBehind' },
      expectedFailures: [
        {
          of: ['acknowledged-writes-survive', 'no-stale-read'],
          after: ['cache'],
          why: 'A crash loses the writes that the cache has acknowledged but not flushed. Step 1 shows that.',
        },
      ],
      code: ['handleWrite', 'readThrough'],
    },
    writeThrough,
    cacheAside,
    readThrough,
    {
      id: 'refresh-ahead',
      title: 'Refresh-ahead',
      summary: 'A hit on an entry that will soon expire makes the cache reload it in the background.',
      brief: 'Read-through that reloads early.',
      chooseWhen: { says: 'hot keys stay hot, and rarely change', source: COHERENCE },
      knobs: { 'cache.refreshAtRatio': 0.5, 'app.strategy': 'refreshAhead' },
      when: { 'app.strategy': 'refreshAhead', 'cache.ttlMs': { above: 0 } },
      diagram: overview,
      // Writes would delete most entries before they are old enough for a refresh.
      fault: {
        button: 'Only read, from a slow database',
        inputs: ['0s..6s set clients.writeRatio 0', ...slowDatabase.inputs],
      },
      figure: readLatency,
      code: ['readThrough', 'writeThenInvalidate'],
    },
    {
      id: 'write-around',
      title: 'Write-around',
      summary: 'Writes are stored only in the database, and only reads fill the cache.',
      brief: 'Writes db only; entries stay.',
      chooseWhen: { says: 'you bulk-load data that is rarely read', source: DAX },
      knobs: { 'app.strategy': 'writeAround' },
      diagram: overview,
      waives: ['no-stale-read'],
      fault: { button: 'Triple the reads and writes', inputs: ['0s..6s spike clients 3'] },
      figure: { says: 'stale reads', metric: 'staleReads', stat: 'count' },
      code: ['writeAround', 'readThrough', 'afterDatabaseWrite'],
    },
  ],
};
