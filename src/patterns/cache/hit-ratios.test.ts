// @slow
/**
 * Hit counts and hit ratios of GT section 5: exact on generated traces, within a tolerance for random reads.
 * Sources:
 * - C-1, C-2: computed; approximation of Che, Tung and Wang, *Hierarchical Web Caching Systems*, IEEE JSAC 2002; CLOCK,
 *   SIEVE and one row by simulation.
 * - C-3: computed.
 * - C-4h: follows from the definition.
 * - C-5: computed; the rows of SYN by two independent programs; the traces are generated in the test.
 */
import { describe, expect, it } from 'vitest';
import { sampleZipf, zipfTable } from '../../kernel/random/distributions';
import { createStreams, nextExponential, nextUniform, streamOffset } from '../../kernel/random/random';
import { US_PER_S } from '../../kernel/shared/time';
import {
  createCache,
  createHindsight,
  createRace,
  lookBack,
  lookup,
  nextReads,
  RACE_POLICIES,
  runThrough,
  store,
  useTables,
  type CacheState,
  type Runner,
  type TtlMode,
} from '.';

/** A random stream that begins at the same place for every test. */
function streamOf(name: string): { words: Int32Array; offset: number } {
  const streams = createStreams();
  const offset = streamOffset(streams, 20_240_501, name);
  return { words: streams.words, offset };
}

type RacePolicy = (typeof RACE_POLICIES)[number];

/**
 * Reads the keys and stores each missed one.
 * @param told prepares the runner before the first read
 * @returns hits, counted from the key at `from`
 */
function countHits(
  policy: RacePolicy,
  capacity: number,
  keys: ArrayLike<number>,
  from = 0,
  told: (runner: Runner) => void = () => undefined,
): number {
  const runner = createRace(capacity, Infinity).runners[RACE_POLICIES.indexOf(policy)];
  useTables(runner, MOST_KEYS);
  told(runner);
  const { words, offset } = streamOf('chance');
  const random = (): number => nextUniform(words, offset);
  const next = policy === 'optimum' ? nextReads(keys, MOST_KEYS) : [];
  runThrough(runner, keys, next, [0, from], random);
  return runThrough(runner, keys, next, [from, keys.length], random);
}

/** All keys of the traces are below this number. */
const MOST_KEYS = 1_000_000;

/** GT 5.4, trace SYN: 100 000 references to 1024 keys. */
function traceSyn(): number[] {
  const keys: number[] = [];
  for (let x = 1; keys.length < 100_000;) {
    x = (Math.imul(1664525, x) + 1013904223) >>> 0;
    const u = x >>> 16;
    keys.push((u * u) >>> 22);
  }
  return keys;
}

/** GT 5.4, trace SYNSCAN: as SYN, with 200 new keys after every 1000 references. */
function traceSynScan(): number[] {
  const keys: number[] = [];
  let unseen = 100_000;
  for (const [index, key] of traceSyn().entries()) {
    keys.push(key);
    if (index % 1000 === 999) for (let i = 0; i < 200; i++) keys.push(unseen++);
  }
  return keys;
}

describe('GT C-5: exact hit counts', () => {
  const traces = { SYN: traceSyn(), SYNSCAN: traceSynScan() };

  it('the generated traces are those of the table', () => {
    expect(traces.SYN.slice(0, 12)).toEqual([57, 139, 260, 508, 2, 139, 614, 316, 0, 418, 64, 182]);
    expect([traces.SYN.length, traces.SYNSCAN.length]).toEqual([100_000, 120_000]);
  });

  it.each([
    ['SYN', 16, 3835, 3634, 4045, 9441, 6775, 8884, 21020],
    ['SYN', 128, 22232, 20593, 22947, 31382, 27740, 27179, 52939],
    ['SYN', 256, 37678, 35188, 38586, 44841, 42699, 38862, 68350],
    ['SYNSCAN', 64, 12388, 11440, 12899, 20883, 18822, 18758, 39948],
    ['SYNSCAN', 256, 33080, 31280, 34206, 45253, 42624, 41575, 68350],
    ['SYNSCAN', 512, 50754, 46823, 52976, 66245, 65141, 64038, 85100],
  ] as const)(
    '[CA5] [CA6] [CA7] [CA8] [CA22] [CA23] [CA27] [CA29] %s, capacity %d',
    (name, capacity, lru, fifo, clock, sieve, lfu, arc, optimum) => {
      const expected = { lru, fifo, clock, sieve, lfu, arc, optimum };
      const policies = Object.keys(expected) as RacePolicy[];
      const hits = policies.map((policy) => [policy, countHits(policy, capacity, traces[name])]);
      expect(Object.fromEntries(hits)).toEqual(expected);
      const hindsight = createHindsight(capacity);
      for (const key of traces[name]) lookBack(hindsight, key);
      expect(hindsight.hits).toBe(optimum);
    },
  );
});

describe('GT C-4h: a cyclic scan under lru', () => {
  const scan = Array.from({ length: 1000 }, (_, i) => i % 50);

  it('[CA5] never hits when the cache is smaller than the cycle', () => {
    expect([1, 25, 49].map((capacity) => countHits('lru', capacity, scan))).toEqual([0, 0, 0]);
  });

  it('[CA5] misses each key only once when it is not', () => {
    expect([50, 51].map((capacity) => countHits('lru', capacity, scan))).toEqual([950, 950]);
  });
});

/** Independent reads of keys, according to their popularity. */
type Stream = {
  keys: number;
  alpha: number;
  reads: Int32Array;
};

const streams = new Map<string, Stream>();

/** Returns a stream, which is made only once. */
function zipfReads(keys: number, alpha: number, reads: number): Stream {
  const name = [keys, alpha, reads].join(' ');
  let stream = streams.get(name);
  if (!stream) {
    const table = zipfTable(keys, alpha);
    const { words, offset } = streamOf('keys');
    stream = {
      keys,
      alpha,
      reads: Int32Array.from({ length: reads }, () => sampleZipf(words, offset, table)),
    };
    streams.set(name, stream);
  }
  return stream;
}

/** Hit ratio after the first fifth of the reads. LFU of all time knows the true popularity, so it is the ideal. */
function hitRatio(
  policy: RacePolicy,
  capacity: number,
  { keys, alpha, reads }: Stream,
  count = reads.length,
): number {
  const tellPopularity = ({ cache: { order } }: Runner): void => {
    if (!('everUsed' in order)) return;
    for (let key = 0; key < keys; key++) order.everUsed.set(key, Math.ceil(1e9 / (key + 1) ** alpha));
  };
  const warmUp = count / 5;
  return countHits(policy, capacity, reads.subarray(0, count), warmUp, tellPopularity) / (count - warmUp);
}

describe('GT C-1/C-2: independent reads by popularity', () => {
  const READS = 300_000;
  /** A large cache under SIEVE needs more reads until its hit ratio is steady. */
  const MORE = 1_500_000;

  it.each([0.8, 1])('the sampler gives the first rank its share, alpha %d', (alpha) => {
    let harmonic = 0;
    for (let rank = 1; rank <= 1000; rank++) harmonic += 1 / rank ** alpha;
    const share = 1 / harmonic;
    const seen = zipfReads(1000, alpha, READS).reads.filter((rank) => rank === 0).length / READS;
    expect(Math.abs(seen - share)).toBeLessThan(4 * Math.sqrt((share * (1 - share)) / READS));
  });

  // The last row is from the report's own simulation; all others follow from the formulas.
  it.each([
    [0.8, 50, 0.2616, 0.2267, 0.2267],
    [0.8, 100, 0.3778, 0.3337, 0.3337],
    [0.8, 200, 0.5224, 0.4733, 0.4733],
    [1, 50, 0.461, 0.4044, 0.4044],
    [1, 200, 0.6974, 0.6459, 0.6459],
    [1, 100, 0.57653, 0.52071, 0.52098],
  ])(
    '[CA5] [CA6] [CA9] 1000 keys, alpha %d, capacity %d, within .3 points',
    (alpha, capacity, ...expected) => {
      const stream = zipfReads(1000, alpha, READS);
      for (const [i, policy] of (['lru', 'fifo', 'random'] as const).entries()) {
        expect(Math.abs(hitRatio(policy, capacity, stream) - expected[i]), policy).toBeLessThan(0.003);
      }
    },
  );

  // From the report's own simulation; the last column from the formula.
  it.each([
    [0.8, 100, 0.15661, 0.13387, 0.13378, 0.16685, 0.28008, 0.3],
    [0.8, 1000, 0.4367, 0.39433, 0.39406, 0.44968, 0.55208, 0.5706],
    [1, 100, 0.39042, 0.34286, 0.34287, 0.40449, 0.51172, 0.53],
    [1, 1000, 0.67558, 0.63098, 0.63089, 0.68597, 0.75396, 0.7648],
    [1.2, 1000, 0.86144, 0.83196, 0.83196, 0.86688, 0.89869, 0.9034],
  ])(
    '[CA5] [CA6] [CA8] [CA9] [CA22] [CA25] 10000 keys, alpha %d, capacity %d, within .3 points',
    (alpha, capacity, ...expected) => {
      const stream = zipfReads(10_000, alpha, MORE);
      for (const [i, policy] of (
        ['lru', 'fifo', 'random', 'clock', 'sieve', 'allTimeLfu'] as const
      ).entries()) {
        const late = policy === 'sieve' && capacity === 1000;
        const ratio = hitRatio(policy, capacity, stream, late ? MORE : READS);
        expect(Math.abs(ratio - expected[i]), `${policy} ${ratio}`).toBeLessThan(0.003);
      }
    },
  );

  it('SHAPE: random = fifo < lru < clock < sieve < the ideal, and W-TinyLFU between lru and the ideal', () => {
    const stream = zipfReads(1000, 0.8, READS);
    const policies = ['random', 'fifo', 'lru', 'clock', 'sieve', 'lfu', 'tinyLfu'] as const;
    const [random, fifo, lru, clock, sieve, ...learning] = policies.map((policy) =>
      hitRatio(policy, 100, stream),
    );
    const ideal = 0.5258;
    expect(Math.abs(random - fifo)).toBeLessThan(0.003);
    const order = [fifo, lru, clock, sieve, ideal];
    expect(order).toEqual(order.toSorted((a, b) => a - b));
    for (const ratio of learning) {
      expect(ratio).toBeGreaterThan(lru);
      expect(ratio).toBeLessThan(ideal);
    }
  });
});

const LONG = { timeout: 300_000 };

describe('GT C-1/C-2: the whole table @long', LONG, () => {
  it.each([
    [1000, 0.8, 50, 0.2616, 0.2267, 0.4213],
    [1000, 0.8, 100, 0.3778, 0.3337, 0.5258],
    [1000, 0.8, 200, 0.5224, 0.4733, 0.6462],
    [1000, 1, 50, 0.461, 0.4044, 0.6011],
    [1000, 1, 200, 0.6974, 0.6459, 0.7853],
    [10_000, 0.6, 100, 0.0432, 0.0396, 0.142],
    [10_000, 0.6, 1000, 0.2432, 0.22, 0.3861],
    [10_000, 0.8, 100, 0.1566, 0.1336, 0.3],
    [10_000, 0.8, 1000, 0.4367, 0.3942, 0.5706],
    [10_000, 0.8, 2000, 0.5677, 0.5222, 0.6798],
    [10_000, 1, 100, 0.3905, 0.3423, 0.53],
    [10_000, 1, 500, 0.5867, 0.5394, 0.694],
    [10_000, 1, 1000, 0.6756, 0.6309, 0.7648],
    [10_000, 1, 2000, 0.7683, 0.7283, 0.8356],
    [10_000, 1.2, 1000, 0.8614, 0.8318, 0.9034],
    [100_000, 0.8, 1000, 0.2043, 0.1792, 0.3395],
    [100_000, 0.8, 10_000, 0.4687, 0.4284, 0.595],
    [100_000, 1, 10_000, 0.7373, 0.701, 0.8096],
    [1_000_000, 0.8, 10_000, 0.2319, 0.2073, 0.3624],
    [1_000_000, 1, 10_000, 0.5851, 0.5502, 0.68],
    [1_000_000, 1, 100_000, 0.7794, 0.7488, 0.84],
  ])('%d keys, alpha %d, capacity %d, within .3 points', (keys, alpha, capacity, lru, fifo, ideal) => {
    // These reads fill the largest cache several times before the measurement.
    const stream = zipfReads(keys, alpha, keys > 10_000 ? 5_000_000 : 1_500_000);
    const expected = { lru, fifo, random: fifo, allTimeLfu: ideal } as const;
    for (const [policy, ratio] of Object.entries(expected)) {
      const found = hitRatio(policy as RacePolicy, capacity, stream);
      expect(Math.abs(found - ratio), `${policy} ${found}`).toBeLessThan(0.003);
    }
    streams.clear();
  });
});

describe('GT C-3: expiry under Poisson reads', () => {
  /** Share of hits among `reads` reads of keys from `nextKey` at `ratePerSec`, after `warmUp` other reads. */
  function hitRatio(
    state: CacheState<number>,
    ratePerSec: number,
    nextKey: () => number,
    reads: number,
    warmUp: number,
  ): number {
    const { words, offset } = streamOf('gaps');
    let hits = 0;
    let atS = 0;
    for (let i = 0; i < warmUp + reads; i++) {
      atS += nextExponential(words, offset) / ratePerSec;
      const nowUs = Math.round(atS * US_PER_S);
      const key = nextKey();
      if (lookup(state, key, nowUs).outcome !== 'hit') store(state, key, i, nowUs, () => 0);
      else if (i >= warmUp) hits++;
    }
    return hits / reads;
  }

  it.each([
    [0.1, 0.09091, 0.09516],
    [0.5, 0.33333, 0.39347],
    [1, 0.5, 0.63212],
    [2, 0.66667, 0.86466],
    [5, 0.83333, 0.99326],
    [10, 0.90909, 0.99995],
    [100, 0.9901, 1],
  ])('[CA11] one key, %d reads per TTL, within .5 points', (readsPerTtl, absolute, sliding) => {
    const ratio = (ttlMode: TtlMode): number => {
      const state = createCache<number>({ policy: 'lru', capacity: 1, ttlUs: US_PER_S, ttlMode });
      return hitRatio(state, readsPerTtl, () => 0, 100_000, 100);
    };
    expect(Math.abs(ratio('absolute') - absolute)).toBeLessThan(0.005);
    expect(Math.abs(ratio('sliding') - sliding)).toBeLessThan(0.005);
  });

  it.each<[TtlMode, number, number, number]>([
    ['absolute', 0.8, 1, 0.33271],
    ['absolute', 0.8, 5, 0.54828],
    ['absolute', 0.8, 10, 0.6517],
    ['absolute', 0.8, 60, 0.87823],
    ['absolute', 0.8, 300, 0.96908],
    ['absolute', 1, 1, 0.53114],
    ['absolute', 1, 10, 0.75704],
    ['absolute', 1, 60, 0.90116],
    ['absolute', 1, 300, 0.97115],
    ['sliding', 0.8, 10, 0.74078],
    ['sliding', 0.8, 60, 0.96889],
  ])(
    '[CA11] 1000 reads/s over 10000 keys, %s, alpha %d, TTL %d s, within .5 points',
    (ttlMode, alpha, ttlS, expected) => {
      const state = createCache<number>({
        policy: 'lru',
        capacity: Infinity,
        ttlUs: ttlS * US_PER_S,
        ttlMode,
      });
      const table = zipfTable(10_000, alpha);
      const { words, offset } = streamOf('keys');
      const nextKey = (): number => sampleZipf(words, offset, table);
      // Three TTLs for the warm-up, and two for the measurement.
      const ratio = hitRatio(state, 1000, nextKey, Math.max(200_000, ttlS * 2000), ttlS * 3000);
      expect(Math.abs(ratio - expected)).toBeLessThan(0.005);
    },
  );
});
