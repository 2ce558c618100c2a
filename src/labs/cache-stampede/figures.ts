import type { ChartPart, Counter, Shown, StoryFigure } from '../../scenario/lab/story-figure';
import { flowOf, namedMessages, refillFlow, systemOf, waitingIn } from './figure-parts';

/** One expiry of the page, from shortly before it. */
const expiry = { fromSec: 12, toSec: 22 };
const QUERIES = { metric: 'db.requests.arrived', stat: 'count' } as const;

const queries = (count: number): Shown => ({
  ...QUERIES,
  fromSec: expiry.fromSec,
  atLeast: count,
  atMost: count,
});

const refilledBy = (atSec: number): Shown => ({
  metric: 'cache.fills',
  stat: 'count',
  fromSec: 12,
  atSec,
  atLeast: 1,
});

const queryCounter: Counter = { ...QUERIES, says: 'queries', saysOne: 'query' };

const counters = (servers: number): Counter[] => [
  queryCounter,
  {
    says: 'readers waiting',
    saysOne: 'reader waiting',
    read: (run) => waitingIn(run, servers),
    colour: 'warn',
  },
];

const PAGES = 60;

/** All the defences, and many pages that are equally popular. */
const wholeSite = {
  system: systemOf(3),
  knobs: {
    'readers.keys': PAGES,
    'readers.keySkew': 0,
    'readers.ratePerSec': 12,
    'readers.startSec': 0,
    'apps.loading': 'lock',
    'apps.warmKeys': 0,
    'apps.databaseTimeoutMs': 3000,
    'cache.capacity': PAGES,
    'cache.startsWarm': true,
    'cache.ttlMs': 86_400_000,
    'cache.graceMs': 60_000,
  },
  fromSec: 4,
  toSec: 30,
  pace: 2,
};

const outcomes: ChartPart = {
  is: 'chart',
  height: 110,
  stepSec: 1,
  hasBars: true,
  unit: '/s',
  series: [
    { label: 'pages served', metric: 'readers.requests.completed', stat: 'rate', colour: 'good' },
    { label: 'errors', metric: 'readers.requests.{failed,rejected,timedOut}', stat: 'rate', colour: 'bad' },
  ],
};

const wholeSiteParts = [refillFlow(PAGES), outcomes];

const staysCold: Shown[] = [
  { metric: 'cache.entries', stat: 'now', atLeast: 8, atMost: 8 },
  { metric: 'cache.fills', stat: 'count', fromSec: 16, atMost: 0 },
  { metric: 'db.reads', stat: 'rate', fromSec: 16, atLeast: 3.8 },
  { metric: 'cache.entries', stat: 'now', atMost: 8, atSec: 120 },
];

export const figures: readonly StoryFigure[] = [
  {
    id: 'one-reader',
    alt: 'A reader, a server, a cache and a database. The page has expired in the cache, and the database works on one query.',
    system: systemOf(1),
    knobs: {
      'readers.mode': 'closed',
      'readers.users': 1,
      'readers.thinkTimeMs': 200,
      'readers.thinkShape': 'constant',
      'cache.ttlMs': 30_000,
    },
    fromSec: 6.5,
    toSec: 17.3,
    stillSec: 10.8,
    control: {
      is: 'button',
      label: 'Expire the page',
      inputs: ['0s do cache expire'],
      atSec: 8.5,
      shows: [{ ...QUERIES, fromSec: 6.5, atLeast: 1, atMost: 1 }],
      showsWithout: [{ ...QUERIES, fromSec: 6.5, atMost: 0 }],
    },
    counters: [
      { says: 'cache hits', saysOne: 'cache hit', metric: 'cache.hits', stat: 'count' },
      queryCounter,
    ],
    parts: [{ ...flowOf(1), messages: namedMessages }],
  },
  {
    id: 'stampede',
    alt: 'At eight reads a second, one expired page has sent 24 queries to the database. All four workers are busy, and a long queue waits.',
    system: systemOf(1),
    ...expiry,
    stillSec: 17.4,
    control: {
      is: 'slider',
      label: 'Reads per second',
      initial: 3,
      options: [1, 2, 4, 8].map((rate) => ({
        label: String(rate),
        knobs: { 'readers.ratePerSec': rate },
        shows: [queries(3 * rate)],
      })),
    },
    counters: counters(1),
    parts: [flowOf(1)],
  },
  {
    id: 'longer-ttl',
    alt: 'A chart of the queries to the database, over 100 seconds. It is zero except for spikes of 24, one at each expiry.',
    system: systemOf(1),
    knobs: { 'readers.ratePerSec': 8 },
    fromSec: 5,
    toSec: 105,
    stillSec: 105,
    pace: 20,
    control: {
      is: 'slider',
      label: 'TTL',
      initial: 1,
      options: [
        [10, 78],
        [20, 88],
        [40, 94],
        [80, 97],
      ].map(([ttlSec, percent]) => ({
        label: `${ttlSec} s`,
        knobs: { 'cache.ttlMs': ttlSec * 1000 },
        shows: [
          { ...queries(24), fromSec: 5, atSec: ttlSec + 10 },
          {
            metric: 'cache.hits',
            over: ['cache.lookups'],
            stat: 'count',
            fromSec: 5,
            atLeast: (percent - 0.5) / 100,
            atMost: (percent + 0.5) / 100,
          },
        ],
      })),
    },
    counters: [
      {
        says: 'cache hit ratio',
        metric: 'cache.hits',
        over: 'cache.lookups',
        stat: 'count',
        times: 100,
        unit: '%',
      },
    ],
    parts: [
      {
        is: 'chart',
        height: 150,
        stepSec: 0.2,
        top: 30,
        limit: { value: 24, label: '24' },
        series: [
          {
            label: 'queries in the last 4 s',
            read: (run) => run.measure(QUERIES.metric, 'count', Math.max(5, run.nowSec - 4)),
            colour: 'warn',
          },
        ],
      },
    ],
  },
  {
    id: 'single-flight',
    alt: 'With single flight, the readers wait at the server while the database works on one query.',
    system: systemOf(1),
    knobs: { 'readers.ratePerSec': 8 },
    ...expiry,
    stillSec: 15.4,
    control: {
      is: 'choice',
      label: 'Single flight',
      options: [
        { label: 'On', knobs: { 'apps.loading': 'singleFlight' }, shows: [queries(1)] },
        { label: 'Off', shows: [queries(24)] },
      ],
    },
    counters: counters(1),
    parts: [{ ...flowOf(1), spread: 24 }],
  },
  {
    id: 'lock',
    alt: 'One of three servers has the lock and has sent the only query. Readers wait at all three.',
    system: systemOf(3),
    knobs: { 'readers.ratePerSec': 8 },
    ...expiry,
    toSec: 20,
    stillSec: 15.3,
    control: {
      is: 'choice',
      label: 'Protection',
      initial: 1,
      options: [
        { label: 'Single flight', knobs: { 'apps.loading': 'singleFlight' }, shows: [queries(3)] },
        { label: 'A lock instead', knobs: { 'apps.loading': 'lock' }, shows: [queries(1)] },
      ],
    },
    counters: counters(3),
    parts: [flowOf(3)],
  },
  {
    id: 'lock-ttl',
    alt: 'The server that held the lock has crashed. The page is expired and locked, the database is idle, and readers pile up at the servers.',
    system: systemOf(3),
    // Readers do not fail over, so that the piles show the wait for the lock alone.
    knobs: { 'apps.loading': 'lock', 'readers.triesOthers': false, 'readers.skipsDead': false },
    inputs: ['14.8s crash app2'],
    needsSeed: 'The seed decides which server gets the lock, and the crash names that server.',
    fromSec: 12,
    toSec: 24,
    stillSec: 22,
    control: {
      is: 'slider',
      label: 'Lock TTL',
      initial: 2,
      options: [
        { label: '1 s', knobs: { 'apps.lockMs': 1000 }, shows: [queries(4), refilledBy(18)] },
        {
          label: '4 s',
          shows: [
            queries(2),
            { metric: 'cache.fills', stat: 'count', fromSec: 12, atSec: 20, atMost: 0 },
            refilledBy(21),
          ],
        },
        {
          label: '30 s',
          knobs: { 'apps.lockMs': 30_000 },
          shows: [queries(1), { metric: 'cache.hits', stat: 'count', fromSec: 14, atMost: 0 }],
        },
      ],
    },
    counters: counters(3),
    parts: [
      flowOf(3),
      {
        is: 'chart',
        height: 100,
        series: [{ label: 'readers waiting', read: (run) => waitingIn(run, 3), colour: 'warn' }],
      },
    ],
  },
  {
    id: 'stale',
    alt: 'The page is stale and locked. The database works on one query, the cache goes on answering, and no reader waits.',
    system: systemOf(3),
    knobs: { 'apps.loading': 'lock', 'readers.ratePerSec': 8 },
    ...expiry,
    stillSec: 15,
    control: {
      is: 'choice',
      label: 'An expired page is',
      options: [
        {
          label: 'Served stale',
          knobs: { 'cache.graceMs': 60_000 },
          shows: [
            queries(1),
            { metric: 'cache.heldUp', stat: 'count', fromSec: 12, atMost: 0 },
            { metric: 'cache.staleServed', stat: 'count', fromSec: 12, atLeast: 24, atMost: 24 },
          ],
        },
        {
          label: 'Thrown away',
          shows: [queries(1), { metric: 'cache.heldUp', stat: 'count', fromSec: 12, atLeast: 23 }],
        },
      ],
    },
    counters: [
      ...counters(3),
      { says: 'stale reads', saysOne: 'stale read', metric: 'cache.staleServed', stat: 'count' },
    ],
    parts: [flowOf(3)],
  },
  {
    id: 'emptied',
    alt: 'Twenty seconds after it was emptied, the cache still holds few of its 60 pages. The queue of the database is full, and most reads fail.',
    ...wholeSite,
    stillSec: 30,
    control: {
      is: 'button',
      label: 'Empty the cache',
      inputs: ['0s do cache empty'],
      atSec: 7,
      shows: [...staysCold, { metric: 'readers.requests.completed', stat: 'rate', fromSec: 16, atMost: 6 }],
      showsWithout: [{ metric: 'readers.requests.completed', stat: 'rate', fromSec: 4, atLeast: 11.9 }],
    },
    parts: wholeSiteParts,
  },
  {
    id: 'short-queue',
    alt: 'With a queue of four, the emptied cache has filled again, and the errors have died away.',
    ...wholeSite,
    inputs: ['7s do cache empty'],
    stillSec: 30,
    control: {
      is: 'choice',
      label: 'Database queue',
      options: [
        {
          label: '4 places',
          knobs: { 'db.queueCapacity': 4 },
          shows: [
            { metric: 'cache.entries', stat: 'now', atLeast: 0.9 * PAGES },
            { metric: 'cache.fills', over: ['db.reads'], stat: 'count', atLeast: 1, atSec: 120 },
            { metric: 'db.requests.rejected', stat: 'count', atLeast: 10 },
          ],
        },
        { label: '24 places', shows: staysCold },
      ],
    },
    parts: wholeSiteParts,
  },
];
