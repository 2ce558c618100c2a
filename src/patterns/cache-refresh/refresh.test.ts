// @quick
import { describe, expect, it } from 'vitest';
import { createCache, lookup, store } from '../cache/index';
import {
  joinFlight,
  createRefresh,
  factsOf,
  isLocked,
  endFlight,
  lifeOf,
  chooseLoader,
  lock,
  unlock,
  type CopyFacts,
  type Flights,
  type RefreshRules,
} from './index';

const PLAIN: RefreshRules = { ttlUs: 1000, jitterRatio: 0, graceUs: 0, missingTtlUs: 200 };

const never = (): number => {
  throw new Error('Nobody was to throw dice.');
};

/** Numbers spread evenly over [0, 1), in a mixed order. */
function* spread(count: number): Generator<number> {
  for (let i = 0; i < count; i++) yield ((i * 7919) % count) / count;
}

function copy(facts: Partial<CopyFacts> = {}): CopyFacts {
  return { storedAtUs: 0, freshUntilUs: 1000, loadUs: 0, missing: false, ...facts };
}

describe('how long a copy lives', () => {
  it('[RF1] fresh for its TTL, kept for the grace beyond it', () => {
    expect(lifeOf(PLAIN, false, never)).toEqual({ freshUs: 1000, keptUs: 1000 });
    expect(lifeOf({ ...PLAIN, graceUs: 500 }, false, never)).toEqual({ freshUs: 1000, keptUs: 1500 });
    expect(lifeOf({ ...PLAIN, ttlUs: Infinity, jitterRatio: 1 }, false, never).keptUs).toBe(Infinity);
  });

  it('[RF2] jitter makes it shorter by up to its share, never longer', () => {
    const rules = { ...PLAIN, jitterRatio: 0.3, graceUs: 500 };
    const lives = [...spread(1000)].map((u) => lifeOf(rules, false, () => u));
    const fresh = lives.map(({ freshUs }) => freshUs);
    expect(Math.max(...fresh)).toBe(1000);
    expect(Math.min(...fresh)).toBe(700);
    expect(fresh.reduce((sum, one) => sum + one, 0) / 1000).toBeCloseTo(850, 0);
    for (const { freshUs, keptUs } of lives) expect(keptUs).toBe(freshUs + 500);
  });

  it('[RF7] that a key is missing is kept for a time of its own, without grace and jitter', () => {
    const rules = { ...PLAIN, jitterRatio: 0.5, graceUs: 500 };
    expect(lifeOf(rules, true, never)).toEqual({ freshUs: 200, keptUs: 200 });
  });

  it('facts belong to one entry: a newer one under the same key has none yet', () => {
    const [refresh, cache] = [createRefresh(), createCache<number>({ policy: 'lru', capacity: 2 })];
    const entry = (nowUs: number) => {
      store(cache, 'a', 1, nowUs, never);
      const found = lookup(cache, 'a', nowUs);
      if (found.outcome === 'miss') throw new Error('It has just been stored.');
      return found.entry;
    };
    refresh.facts.set('a', { storedAtUs: 5, freshUntilUs: 9, loadUs: 0, missing: false });
    expect(factsOf(refresh, entry(5))?.freshUntilUs).toBe(9);
    expect(factsOf(refresh, entry(6))).toBeNull();
  });
});

describe('who loads', () => {
  const ask = (
    found: Parameters<typeof chooseLoader>[2],
    { nowUs = 500, lockUs = 0, beta = 0, refresh = createRefresh(), random = never } = {},
  ) => chooseLoader(refresh.locks, 'a', found, lockUs, beta, nowUs, random);

  it('[RF3] nobody while the copy is fresh; the asker when it is stale or not there', () => {
    expect(ask(copy())).toBe('nobody');
    expect(ask(copy({ freshUntilUs: Infinity }), { nowUs: 9999 })).toBe('nobody');
    expect(ask(copy(), { nowUs: 999 })).toBe('nobody');
    expect(ask(copy(), { nowUs: 1000 })).toBe('thisReader');
    expect(ask(null)).toBe('thisReader');
  });

  it.each([
    [1, 100],
    [1, 300],
    [2, 300],
    [0.5, 100],
  ])(
    '[RF4] β = %d: with %d µs left a reader renews with the chance e^(−left / (load × β))',
    (beta, leftUs) => {
      const loadUs = 200;
      const options = { beta, nowUs: 1000 - leftUs };
      const renewed = [...spread(10_000)].filter(
        (u) => ask(copy({ loadUs }), { ...options, random: () => u }) === 'thisReader',
      );
      expect(renewed.length / 10_000).toBeCloseTo(Math.exp(-leftUs / (loadUs * beta)), 3);
    },
  );

  it('[RF4] [RF7] nobody renews early what cost nothing to load, or never ends, or does not exist', () => {
    const beta = 10;
    expect(ask(copy({ loadUs: 0 }), { beta, nowUs: 999 })).toBe('nobody');
    expect(ask(copy({ loadUs: 9, freshUntilUs: Infinity }), { beta })).toBe('nobody');
    expect(ask(copy({ loadUs: 9, missing: true }), { beta, nowUs: 999 })).toBe('nobody');
  });

  it('[RF5] one who takes the lock, and another until it is free or has run out', () => {
    const refresh = createRefresh();
    const wants = (nowUs: number): string => ask(null, { refresh, lockUs: 100, nowUs });
    expect([wants(0), wants(1), wants(99), wants(100)]).toEqual([
      'thisReader',
      'lockHolder',
      'lockHolder',
      'thisReader',
    ]);
    expect(ask(copy(), { refresh, lockUs: 100, nowUs: 150 })).toBe('nobody');
    unlock(refresh.locks, 'a');
    expect(wants(150)).toBe('thisReader');
    // Only one reader renews a stale copy, too.
    expect(ask(copy({ freshUntilUs: 10 }), { refresh, lockUs: 100, nowUs: 200 })).toBe('lockHolder');
  });

  it('[RF6] a lock is taken from whoever holds it by one who does not look', () => {
    const { locks } = createRefresh();
    lock(locks, 'a', 100);
    lock(locks, 'a', 300);
    expect([isLocked(locks, 'a', 200), isLocked(locks, 'a', 300), isLocked(locks, 'b', 0)]).toEqual([
      true,
      false,
      false,
    ]);
  });
});

describe('single flight', () => {
  it('[RF8] [RF9] the first fetches, the others wait, and after the answer a new flight begins', () => {
    const flights: Flights<string> = new Map();
    expect(['ann', 'bob', 'cat'].map((who) => joinFlight(flights, 'a', who))).toEqual([
      'load',
      'wait',
      'wait',
    ]);
    expect(joinFlight(flights, 'b', 'dan')).toBe('load');
    expect(endFlight(flights, 'a')).toEqual(['bob', 'cat']);
    expect(endFlight(flights, 'a')).toEqual([]);
    expect(joinFlight(flights, 'a', 'eve')).toBe('load');
    expect(endFlight(flights, 'b')).toEqual([]);
  });
});
