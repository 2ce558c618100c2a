// @quick
/** Races of all rules, the optimum, and the highest possible number of hits. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { copyPlain, findNonPlainData } from '../../kernel/plain';
import {
  createCache,
  createHindsight,
  createRace,
  doubtProphecies,
  entriesOf,
  lookBack,
  lookup,
  nextReads,
  RACE_POLICIES,
  raceOn,
  readOrStore,
  resizeHindsight,
  resizeRace,
  sizeOf,
  store,
  type Race,
} from '.';

const KEYS = 12;
const keysOf = fc.array(fc.nat(KEYS - 1), { minLength: 1, maxLength: 150, size: 'max' });
const capacityOf = fc.integer({ min: 1, max: 8 });

/** Random numbers that are the same in every run. */
function randomOf(): () => number {
  let draws = 0;
  return () => (draws++ * 0.618) % 1;
}

function raceAll(keys: readonly number[], capacity: number, race = createRace(capacity, 20)): Race {
  const random = randomOf();
  const next = nextReads(keys, KEYS);
  for (const [i, key] of keys.entries()) raceOn(race, key, i + 1, random, next[i] + 1);
  return race;
}

function hitsOf(race: Race): Record<string, number> {
  return Object.fromEntries(race.runners.map(({ policy, hits }) => [policy, hits]));
}

/** The highest possible number of hits, found by trying every choice of a victim. */
function mostHits(keys: readonly number[], capacity: number, at = 0, held: readonly number[] = []): number {
  if (at === keys.length) return 0;
  const key = keys[at];
  if (held.includes(key)) return 1 + mostHits(keys, capacity, at + 1, held);
  if (held.length < capacity) return mostHits(keys, capacity, at + 1, [...held, key]);
  const others = held.map((_, out) => held.with(out, key));
  return Math.max(...others.map((next) => mostHits(keys, capacity, at + 1, next)));
}

describe('the optimum', () => {
  it('[CA27] has as many hits as any choice of victims can have', async () => {
    const few = fc.array(fc.nat(4), { maxLength: 11 });
    await fc.assert(
      fc.property(few, fc.integer({ min: 1, max: 3 }), (keys, capacity) => {
        expect(hitsOf(raceAll(keys, capacity)).optimum).toBe(mostHits(keys, capacity));
      }),
      { numRuns: 150 },
    );
  });

  it('[CA27] [CA29] nobody beats it, at no moment, and looking back says the same without knowing the future', async () => {
    await fc.assert(
      fc.property(keysOf, capacityOf, (keys, capacity) => {
        const race = createRace(capacity, 20);
        const possible = createHindsight(capacity);
        const random = randomOf();
        const next = nextReads(keys, KEYS);
        for (const [i, key] of keys.entries()) {
          raceOn(race, key, i + 1, random, next[i] + 1);
          lookBack(possible, key);
          expect(Math.max(...race.runners.map(({ hits }) => hits))).toBeLessThanOrEqual(possible.hits);
        }
        expect(hitsOf(race).optimum).toBe(possible.hits);
        expect(findNonPlainData([race, possible])).toEqual([]);
      }),
      { numRuns: 60 },
    );
  });

  it('[CA29] what was possible stays a bound when the capacity changes', async () => {
    const capacity = fc.oneof(
      { weight: 9, arbitrary: capacityOf },
      { weight: 1, arbitrary: fc.constant(1e9) },
    );
    const sizes = fc.array(fc.record({ capacity, keys: keysOf }), { minLength: 2, maxLength: 4 });
    await fc.assert(
      fc.property(sizes, (stretches) => {
        const keys = stretches.flatMap((stretch) => stretch.keys);
        const next = nextReads(keys, KEYS);
        const race = createRace(stretches[0].capacity, 20);
        const possible = createHindsight(stretches[0].capacity);
        const random = randomOf();
        for (const { capacity, keys: own } of stretches) {
          resizeRace(race, capacity, random);
          resizeHindsight(possible, capacity);
          for (const key of own) {
            raceOn(race, key, race.reads + 1, random, next[race.reads] + 1);
            lookBack(possible, key);
          }
          for (const { hits, cache } of race.runners) {
            expect(hits).toBeLessThanOrEqual(possible.hits);
            expect(sizeOf(cache)).toBeLessThanOrEqual(capacity);
          }
        }
      }),
      { numRuns: 100 },
    );
  });

  it('lets go first of keys whose read was foretold and did not come', () => {
    const race = createRace(2, 20);
    const read = (key: number, next: number): void => {
      doubtProphecies(race);
      raceOn(race, key, race.reads + 1, randomOf(), next);
    };
    // Key 0 is expected again at read 3, but does not come.
    read(0, 3);
    read(1, 6);
    read(1, 6);
    read(1, 6);
    read(2, 9);
    const { cache } = race.runners[RACE_POLICIES.indexOf('optimum')];
    expect([...cache.slotOf.keys()].sort()).toEqual([1, 2]);
  });
});

describe('a race', () => {
  it.each(RACE_POLICIES.filter((policy) => policy !== 'optimum'))(
    '[CA28] reads and evicts under %s as a lookup followed by a store does',
    async (policy) => {
      const ttlModeOf = fc.constantFrom('absolute' as const, 'sliding' as const);
      await fc.assert(
        fc.property(keysOf, capacityOf, ttlModeOf, (keys, capacity, ttlMode) => {
          const [raced, real] = [0, 1].map(() => createCache<null>({ policy, capacity, ttlUs: 20, ttlMode }));
          const [racedRandom, realRandom] = [randomOf(), randomOf()];
          const results = keys.map((key, now) =>
            lookup(real, key, now).outcome === 'hit' ? undefined : store(real, key, null, now, realRandom),
          );
          expect(keys.map((key, now) => readOrStore(raced, key, null, now, racedRandom))).toEqual(results);
          expect(entriesOf(raced)).toEqual(entriesOf(real));
        }),
      );
    },
  );

  it('[CA28] FIFO may miss more with more room: the list of Belady, Nelson and Shedler', () => {
    const keys = [1, 2, 3, 4, 1, 2, 5, 1, 2, 3, 4, 5];
    const fifo = [3, 4].map((capacity) => keys.length - hitsOf(raceAll(keys, capacity)).fifo);
    expect(fifo).toEqual([9, 10]);
  });

  it('[CA28] tells who left for whom, and the last hits', () => {
    const race = raceAll([1, 2, 1, 3], 2);
    const lru = race.runners[RACE_POLICIES.indexOf('lru')];
    expect(lru).toMatchObject({ hits: 1, recent: 0b0010, victim: 2, newcomer: 3, evictedAt: 4 });
  });

  it('[CA21] goes on from a copy as it would have', () => {
    const keys = Array.from({ length: 200 }, (_, i) => (i * i) % KEYS);
    const half = raceAll(keys, 4);
    expect(hitsOf(raceAll(keys, 4, copyPlain(half)))).toEqual(hitsOf(raceAll(keys, 4, half)));
  });
});
