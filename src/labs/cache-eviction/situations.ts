import type {
  NumberValues,
  SituationNumber,
  SituationTemplate,
  ConfiguredSystem,
} from '../../scenario/lab/situation-template';
import type { SituationFigure } from '../../scenario/lab/situations';
import type { KnobValues } from '../../scenario/model/build';

export const TTL_MS = 2000;

export const REDIS = {
  title: 'Redis: Key eviction',
  url: 'https://github.com/redis/docs/blob/63f31f699859/content/develop/reference/eviction/index.md',
};
export const CACHEKIT = {
  title: 'cachekit: Choosing a Policy',
  url: 'https://docs.rs/crate/cachekit/0.8.0/source/docs/guides/choosing-a-policy.md',
};
const ELASTICACHE = {
  title: 'Amazon ElastiCache: Caching strategies',
  url: 'https://github.com/awsdocs/amazon-elasticache-docs/blob/1d5a03944a242cd749f1eeae87f5a2cec048e9ce/doc_source/memcache/Strategies.md',
};

const hitRatio: SituationFigure = {
  name: 'cache hits',
  better: 'higher',
  metric: 'cache.hits',
  stat: 'count',
  per: 'cache.lookups',
  unit: 'ratio',
};

const capacity: SituationNumber = {
  id: 'capacity',
  name: 'capacity',
  unit: 'count',
  from: 2,
  to: 10_000,
  setting: 'cache.capacity',
};

/** The keys follow the capacity, so that a larger cache meets the same situation. */
function workingSet(factor: number): SituationNumber {
  return {
    id: 'working-set',
    name: 'relative working set',
    unit: 'factor',
    from: 0.5,
    to: 100,
    default: factor,
    setting: 'readers.keys',
    scale: ({ setting }) => setting('cache.capacity'),
    reach: 'column',
  };
}

/** How many times larger the cache is than the lab's. */
function sizeOf({ setting }: ConfiguredSystem): number {
  return Math.max(1, setting('cache.capacity') / 8);
}

/** By default a larger cache has as much more traffic, so that it is warm as soon. */
function traffic(perSec: number): SituationNumber {
  return {
    id: 'traffic',
    name: 'traffic',
    unit: 'perSec',
    from: 1,
    to: 50_000,
    setting: 'readers.ratePerSec',
    default: (system) => Math.round(perSec * sizeOf(system)),
    reach: 'column',
  };
}

/** The database keeps up even when all reads miss, so that the hit ratio shows the policy alone. */
function workersFor(numbers: NumberValues, { setting }: ConfiguredSystem): KnobValues {
  return { 'db.workers': Math.max(4, Math.ceil((2 * numbers.traffic * setting('db.serviceTimeMs')) / 1000)) };
}

/** The time for some reads, and at least for twenty of each slot. */
function secFor(reads: number, numbers: NumberValues): number {
  return Math.max(reads, 20 * numbers.capacity) / numbers.traffic;
}

const ONE_TTL = 'Entries expire only in the rows with a TTL.';

export const situations: readonly SituationTemplate[] = [
  {
    id: 'shift',
    title: 'Popular keys change',
    caption: 'Every {shift-interval}; {capacity} keys fit, and {working-set} as many are read',
    numbers: [
      workingSet(6.25),
      capacity,
      traffic(25),
      {
        id: 'shift-interval',
        name: 'time between changes',
        unit: 'ms',
        from: 1000,
        to: 3_600_000,
        default: 15_000,
        setting: 'readers.changeEvery',
        scale: (_, numbers) => numbers.traffic / 1000,
        reach: 'column',
      },
    ],
    knobs: { 'readers.keySkew': 1.1 },
    assumes: `${ONE_TTL} The counts of LFU do not decay.`,
    run: (numbers, system) => ({
      knobs: workersFor(numbers, system),
      inputs: ['0s set readers.keyOrder shifting'],
      toSec: secFor(Math.max(1500, 4 * system.setting('readers.changeEvery')), numbers),
    }),
    figure: hitRatio,
    expected: {
      ordering: [['lru', 'lru-with-ttl'], ['fifo', 'ttl', 'random'], ['lfu']],
      why: 'LRU keeps what is popular now, and LFU without decay what was popular before. TTL, FIFO and Random ignore hits.',
      source: REDIS,
      differs: 'In Redis the counts decay, so its LFU follows such changes.',
    },
  },
  {
    id: 'scans',
    title: 'Scans',
    caption:
      '{working-set} as many hot keys as fit; {scan-length} cold reads after {readers.changeEvery} hot ones',
    numbers: [
      workingSet(0.75),
      {
        id: 'scan-length',
        name: 'length of a scan',
        unit: 'count',
        from: 1,
        to: 10_000,
        setting: 'readers.scanKeys',
      },
      capacity,
      traffic(8),
    ],
    assumes: `${ONE_TTL} A cold key is read only once, so it misses with every policy.`,
    run: (numbers, system) => ({
      knobs: workersFor(numbers, system),
      inputs: ['0s set readers.keyOrder scans'],
      toSec: secFor(
        Math.max(960, 4 * (system.setting('readers.changeEvery') + numbers['scan-length'])),
        numbers,
      ),
    }),
    // Of all reads: the lab's hit ratio of hot keys counts a miss only soon after the key's eviction.
    figure: hitRatio,
    expected: {
      ordering: [['lfu'], ['lru', 'ttl', 'lru-with-ttl', 'fifo', 'random']],
      why: 'LFU evicts the keys that were read only once. The others evict hot keys to store them.',
      source: CACHEKIT,
    },
  },
  {
    id: 'loop',
    title: 'Loop over too many keys',
    caption: '{capacity} keys fit, and {working-set} as many are read in order',
    numbers: [workingSet(1.25), capacity, traffic(8)],
    // A load that is still in flight at the next read would act as a further slot.
    knobs: { 'readers.keyOrder': 'loop', 'db.serviceTimeMs': 5 },
    assumes: ONE_TTL,
    run: (numbers, system) => ({
      knobs: workersFor(numbers, system),
      inputs: [],
      toSec: secFor(Math.max(320, 4 * system.setting('readers.keys')), numbers),
    }),
    figure: hitRatio,
    expected: {
      ordering: [['random'], ['lru', 'lfu', 'ttl', 'lru-with-ttl', 'fifo']],
      why: 'Random eviction lets some keys stay until their next read. The others evict the oldest key, which is needed soonest.',
      source: REDIS,
    },
  },
  {
    id: 'stale',
    title: 'Data changes',
    caption: '{write-share} of requests write; the cache is not told; TTL {ttl}',
    numbers: [
      {
        id: 'write-share',
        name: 'share of writes',
        unit: 'ratio',
        from: 0.001,
        to: 0.5,
        default: 0.05,
        setting: 'readers.writeRatio',
        reach: 'column',
      },
      {
        id: 'ttl',
        name: 'TTL',
        unit: 'ms',
        from: 100,
        to: 3_600_000,
        default: TTL_MS,
        setting: 'cache.ttlMs',
      },
      workingSet(0.75),
      traffic(8),
    ],
    given: ['cache.capacity'],
    assumes: `${ONE_TTL} In the others, the share of stale reads grows for as long as nothing is evicted.`,
    run: (numbers, system) => ({
      knobs: workersFor(numbers, system),
      inputs: [],
      toSec: Math.max(60, (2 * numbers.ttl) / 1000),
    }),
    figure: {
      name: 'stale reads',
      better: 'lower',
      metric: 'staleReads',
      stat: 'count',
      per: 'reads',
      unit: 'ratio',
    },
    beside: { ...hitRatio, name: 'hits:', none: 'no reads' },
    expected: {
      ordering: [
        ['ttl', 'lru-with-ttl'],
        ['lru', 'lfu', 'fifo', 'random'],
      ],
      why: 'All keys fit, so nothing is evicted. Only expiry removes a stale entry, and each expiry costs a miss.',
      source: ELASTICACHE,
    },
  },
];
