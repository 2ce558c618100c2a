// @quick
import { describe, expect, it } from 'vitest';
import {
  nextStep,
  STRATEGIES,
  type CachingStrategy,
  type CacheStep,
  type StepResult,
  type StrategyBugs,
} from '.';

const RIGHT: StrategyBugs = {
  updatesInsteadOfDeleting: false,
  writesInParallel: false,
  bypassesCache: false,
};
const UPDATES: StrategyBugs = { ...RIGHT, updatesInsteadOfDeleting: true };
const PARALLEL: StrategyBugs = { ...RIGHT, writesInParallel: true };
const all = Object.keys(STRATEGIES) as CachingStrategy[];

/** The steps of a request up to its answer. Each step ends as given, or well when nothing is given. */
function stepsOf(
  strategy: CachingStrategy,
  op: 'read' | 'write',
  ends: Partial<Record<CacheStep, StepResult>> = {},
  variant = RIGHT,
): CacheStep[] {
  const steps: CacheStep[] = [];
  let last: CacheStep | null = null;
  while (last !== 'respond' && steps.length < 10) {
    last = nextStep(strategy, { op, last, ended: last === null ? null : (ends[last] ?? 'ok') }, variant);
    steps.push(last);
  }
  return steps;
}

describe('recipes', () => {
  it.each(all)('[CS1] %s always comes to an answer', (strategy) => {
    const ends: StepResult[] = ['ok', 'miss', 'failed', 'unknown'];
    const steps: CacheStep[] = [
      'getFromCache',
      'readThrough',
      'readDatabase',
      'writeDatabase',
      'deleteFromCache',
    ];
    for (const variant of [RIGHT, UPDATES, PARALLEL]) {
      for (const op of ['read', 'write'] as const) {
        for (const ended of ends) {
          const taken = stepsOf(
            strategy,
            op,
            Object.fromEntries(steps.map((step) => [step, ended])),
            variant,
          );
          expect(taken.at(-1)).toBe('respond');
          expect(new Set(taken).size).toBe(taken.length);
        }
      }
    }
  });

  it('[CS2] cache-aside answers a hit from the cache', () => {
    expect(stepsOf('cacheAside', 'read')).toEqual(['getFromCache', 'respond']);
  });

  it.each(['miss', 'failed', 'unknown'] as const)(
    '[CS2] cache-aside fills after a lookup that ended %s',
    (getFromCache) => {
      const steps = stepsOf('cacheAside', 'read', { getFromCache });
      expect(steps).toEqual(['getFromCache', 'readDatabase', 'startCacheFill', 'respond']);
    },
  );

  it.each(['failed', 'unknown'] as const)('[CS2] a database that ends %s fills nothing', (readDatabase) => {
    const steps = stepsOf('cacheAside', 'read', { getFromCache: 'miss', readDatabase });
    expect(steps).toEqual(['getFromCache', 'readDatabase', 'respond']);
  });

  it.each(all.filter((strategy) => strategy !== 'cacheAside'))('[CS3] %s reads through', (strategy) => {
    expect(stepsOf(strategy, 'read')).toEqual(['readThrough', 'respond']);
    expect(stepsOf(strategy, 'read', { readThrough: 'failed' })).toEqual(['readThrough', 'respond']);
  });

  it.each(['cacheAside', 'readThrough', 'refreshAhead'] as const)(
    '[CS4] %s writes, then deletes',
    (strategy) => {
      expect(stepsOf(strategy, 'write')).toEqual(['writeDatabase', 'deleteFromCache', 'respond']);
      const unknown = stepsOf(strategy, 'write', { writeDatabase: 'unknown' });
      expect(unknown).toEqual(['writeDatabase', 'deleteFromCache', 'respond']);
      expect(stepsOf(strategy, 'write', { writeDatabase: 'failed' })).toEqual(['writeDatabase', 'respond']);
    },
  );

  it('[CS4] wrong on purpose: the copy is updated, when there is something to update it with', () => {
    expect(stepsOf('cacheAside', 'write', {}, UPDATES)).toEqual(['writeDatabase', 'updateCache', 'respond']);
    const unknown = stepsOf('cacheAside', 'write', { writeDatabase: 'unknown' }, UPDATES);
    expect(unknown).toEqual(['writeDatabase', 'deleteFromCache', 'respond']);
    const refused = stepsOf('cacheAside', 'write', { writeDatabase: 'failed' }, UPDATES);
    expect(refused).toEqual(['writeDatabase', 'respond']);
  });

  it('[CS5] the others hand their writes over', () => {
    expect(stepsOf('writeThrough', 'write')).toEqual(['writeThrough', 'respond']);
    expect(stepsOf('writeBehind', 'write')).toEqual(['writeBehind', 'respond']);
    expect(stepsOf('writeAround', 'write')).toEqual(['writeAround', 'respond']);
    expect(stepsOf('writeThrough', 'write', {}, PARALLEL)).toEqual(['writeBoth', 'respond']);
  });

  it('[CS4] [CS5] a mistake changes only the strategies it belongs to', () => {
    for (const strategy of all) {
      const right = stepsOf(strategy, 'write');
      if (right[0] !== 'writeDatabase') expect(stepsOf(strategy, 'write', {}, UPDATES)).toEqual(right);
      if (right[0] !== 'writeThrough') expect(stepsOf(strategy, 'write', {}, PARALLEL)).toEqual(right);
    }
  });
});
