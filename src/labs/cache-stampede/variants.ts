import type { Opening } from '../../scenario/lab/types';
import type {
  ExpectedFailure,
  KnobConditions,
  Variant,
  VariantFault,
  Variants,
} from '../../scenario/lab/variants';
import { overview } from './overview';
import { FLEET_LOCK, RFC_5861, situations } from './situations';

const COALESCING = {
  title: 'FusionCache: Cache Stampede prevention',
  url: 'https://github.com/ZiggyCreatures/FusionCache/blob/cfe63399fc20/docs/CacheStampede.md',
};
const EAGER_REFRESH = {
  title: 'FusionCache: Eager Refresh',
  url: 'https://github.com/ZiggyCreatures/FusionCache/blob/cfe63399fc20/docs/EagerRefresh.md',
};
const AZURE = {
  title: 'Azure Architecture Center: Caching guidance',
  url: 'https://github.com/MicrosoftDocs/architecture-center/blob/039c68c827051802f94a0c96f3fdb264c87576b5/docs/best-practices/caching.md',
};

/** The lesson preloads its hot key, so only more keys than that count as warming. */
const UNMIXED: KnobConditions = { 'cache.graceMs': 0, 'cache.earlyRefresh': 0, 'apps.warmKeys': [0, 1] };

/** A cold start in *Compare* preloads all keys, but only in the row Warming. */
const keeps = ['apps.warmKeys'];

/** The load lasts long enough to be watched, and ends within its timeout. */
const slowReload: VariantFault = {
  button: 'Slow db, expire the hot key',
  inputs: ['0s..3s slow db 2.2', '0s do cache expire'],
};

/** The traffic is held back for as long as warming takes. */
const coldStart = [
  '0s..8s set clients.keys 8',
  '0s..3.2s spike clients 0',
  ...[1, 2, 3].map((n) => `0s..0.4s kill app${n}`),
  '0s do cache empty',
];

const tallCache: Opening = {
  ...overview,
  opened: overview.opened?.map((card) => (card.id === 'cache' ? { ...card, high: 4.2 } : card)),
};

const ENDLESS_STAMPEDE: ExpectedFailure = {
  of: ['errors'],
  after: ['cache'],
  why: 'Every miss queries the database, so each load times out in its queue, and the empty cache never refills.',
};

const UNREACHABLE_LOCK: ExpectedFailure = {
  of: ['one-load-at-a-time'],
  after: ['cache', 'apps'],
  why: 'The lock is in the cache. A server that cannot reach the cache loads the key without it.',
};

export const lock: Variant = {
  id: 'lock',
  title: 'Lock',
  summary: 'The first reader that misses locks the key in the cache and loads it, while all others wait.',
  brief: 'One reader loads; all others wait.',
  chooseWhen: { says: 'even one load per server is too many', source: FLEET_LOCK },
  keywords: ['mutex'],
  knobs: { 'apps.loading': 'lock' },
  when: { ...UNMIXED, 'apps.loading': 'lock' },
  expectedFailures: [UNREACHABLE_LOCK],
  keeps,
  fault: slowReload,
  code: ['chooseLoader'],
};

export const singleFlight: Variant = {
  id: 'single-flight',
  title: 'Single flight',
  summary: 'Each server loads a missing key once, and its other readers share that result.',
  brief: 'One load per server.',
  chooseWhen: { says: 'the database can take one load per server', source: COALESCING },
  keywords: ['request coalescing'],
  knobs: { 'apps.loading': 'singleFlight' },
  when: { ...UNMIXED, 'apps.loading': 'singleFlight' },
  keeps,
  fault: slowReload,
  code: ['joinFlight'],
  waives: ['one-load-at-a-time'],
};

export const variants: Variants = {
  title: 'Protection',
  question: 'Which protection suits which cache miss?',
  situations,
  list: [
    {
      id: 'unprotected',
      title: 'Unprotected',
      summary: 'Every reader that misses a key loads it from the database.',
      brief: 'Every miss loads.',
      knobs: {},
      when: { ...UNMIXED, 'apps.loading': 'everyone' },
      expectedFailures: [ENDLESS_STAMPEDE],
      keeps,
      code: ['chooseLoader'],
      exception: { kind: 'baseline', says: 'Enough where no key is hot.' },
      waives: ['one-load-at-a-time'],
    },
    lock,
    singleFlight,
    {
      id: 'stale-while-revalidate',
      title: 'Lock, stale-while-revalidate',
      summary: 'An expired entry is still served for a grace period, while it is reloaded in the background.',
      brief: 'Lock; serves the expired value.',
      chooseWhen: { says: 'an expired value is better than a wait', source: RFC_5861 },
      knobs: { 'apps.loading': 'lock', 'cache.graceMs': 20_000 },
      when: { ...UNMIXED, 'cache.graceMs': { above: 0 } },
      expectedFailures: [UNREACHABLE_LOCK],
      keeps,
      // An entry gets its grace period, like its TTL, when it is stored.
      restarts: true,
      fault: slowReload,
      code: ['chooseLoader'],
    },
    {
      id: 'early-refresh',
      title: 'Lock, early refresh',
      summary:
        'Each hit may reload the entry in the background, with a probability that grows as expiry nears.',
      brief: 'Lock; reloads before expiry.',
      chooseWhen: { says: 'hot keys must be fresh, without a wait', source: EAGER_REFRESH },
      keywords: ['XFetch', 'probabilistic early expiration'],
      knobs: { 'apps.loading': 'lock', 'cache.ttlMs': 6000, 'cache.earlyRefresh': 1 },
      when: { ...UNMIXED, 'cache.earlyRefresh': { above: 0 }, 'cache.ttlMs': { above: 0 } },
      expectedFailures: [UNREACHABLE_LOCK],
      keeps,
      restarts: true,
      // It cannot foresee an expiry by hand.
      fault: { button: 'Slow the database', inputs: ['0s..6s slow db 2'] },
      // A reload is often in progress when the count begins.
      figure: { says: 'new queries', metric: 'db.requests.arrived', stat: 'count' },
      code: ['chooseLoader'],
    },
    {
      id: 'warming',
      title: 'Warming',
      summary: 'A server that starts loads the most popular keys into the cache, without waiting for a miss.',
      brief: 'Preloads keys; delays the start.',
      chooseWhen: { says: 'you know the hot keys before a cold start', source: AZURE },
      keywords: ['cache warming', 'preloading'],
      knobs: { 'apps.warmKeys': 8 },
      when: { ...UNMIXED, 'apps.loading': 'everyone', 'apps.warmKeys': { above: 1 } },
      expectedFailures: [ENDLESS_STAMPEDE],
      restarts: true,
      diagram: tallCache,
      fault: { button: 'Force a cold start', inputs: coldStart },
      code: ['warmNext'],
      waives: ['one-load-at-a-time'],
    },
  ],
};
