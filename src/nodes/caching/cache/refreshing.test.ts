/** Copies kept fresh by a cache that reads through. Rules: `patterns/cache-refresh/SPEC.md`. */
import { describe, expect, it } from 'vitest';
import type { ParamValue } from '../../../kernel/shared/params';
import { findNonPlainData } from '../../../kernel/plain';
import { conservationProblems } from '../../../kernel/testing/conservation';
import { at } from '../../../kernel/testing/tiny';
import { runPlan, type Ask, type Nodes, type PlannedRun } from '../../testing/plan';
import type { CacheNodeState } from './index';

type Params = Readonly<Record<string, ParamValue>>;

const readThrough = (atMs: number, key = 1): Ask => ({ atMs, type: 'readThrough', key });

/** A cache before a database: 1 ms to look up, 20 ms to read. */
function run(cache: Params, asks: readonly Ask[], db: Params = {}): PlannedRun {
  const nodes: Nodes = {
    cache: { kind: 'cache', params: { database: 'db', lookupTimeMs: 1, ttlMs: 100, ...cache } },
    db: { kind: 'database', params: { workers: 10, serviceShape: 'constant', serviceTimeMs: 20, ...db } },
  };
  const planned = runPlan(nodes, asks, { untilMs: 5000 });
  expect(conservationProblems(planned.sim)).toEqual([]);
  expect(findNonPlainData(planned.sim.world)).toEqual([]);
  return planned;
}

const times = ({ told }: PlannedRun): number[] => told.map(({ atMs }) => atMs);

describe('a cache that reads through', () => {
  it('[RF8] [RF9] fetches a key once for all who ask for it meanwhile', () => {
    const asks = [readThrough(0), readThrough(5), readThrough(10), readThrough(12, 2)];
    const herd = run({}, asks);
    expect([times(herd), herd.count('db.reads')]).toEqual([[21, 26, 31, 33], 4]);
    const one = run({ singleFlight: true }, asks);
    expect([times(one), one.count('db.reads')]).toEqual([[21, 21, 21, 33], 2]);
    expect(one.told.every(({ status }) => status === 'completed')).toBe(true);
  });

  it('[RF9] all who wait get the error', () => {
    const asks = [readThrough(0), readThrough(5)];
    const { told } = run({ singleFlight: true, databaseTimeoutMs: 10 }, asks);
    expect(told.map(({ atMs, status }) => [atMs, status])).toEqual([
      [11, 'timedOut'],
      [11, 'timedOut'],
    ]);
  });

  it('[RF1] [RF3] serves a stale copy and renews it once behind it', () => {
    const asks = [readThrough(0), readThrough(150), readThrough(155), readThrough(180), readThrough(700)];
    const planned = run({ graceMs: 200 }, asks);
    expect(times(planned)).toEqual([21, 151, 156, 181, 721]);
    expect(planned.count('db.reads')).toBe(3);
    expect(planned.count('cache.staleServed')).toBe(2);
  });

  it('[RF3] loads nothing after a hit on a plain entry, however short its sliding TTL', () => {
    const nodes: Nodes = {
      cache: { kind: 'cache', params: { database: 'db', ttlMs: 1000, ttlMode: 'sliding' } },
      db: { kind: 'database', params: { serviceShape: 'constant', serviceTimeMs: 20 } },
    };
    const inputs = [at(100, 'set', 'cache.ttlMs', 0.0001)];
    const { count } = runPlan(nodes, [readThrough(0), readThrough(200)], { inputs, untilMs: 1000 });
    expect(['cache.hits', 'cache.earlyRefreshes', 'db.reads'].map(count)).toEqual([1, 0, 1]);
  });

  it('[RF4] renews a copy early, while it is served', () => {
    const asks = Array.from({ length: 400 }, (_, i) => readThrough(i * 5));
    const [plain, early] = [0, 1].map((earlyRefresh) => run({ earlyRefresh, singleFlight: true }, asks));
    const misses = ({ count }: PlannedRun): number => count('cache.lookups') - count('cache.hits');
    expect(misses(plain)).toBeGreaterThan(60);
    expect(misses(early)).toBeLessThan(misses(plain) / 3);
    expect(early.count('cache.earlyRefreshes')).toBeGreaterThan(10);
  });

  it('[RF2] gives copies that come together times of their own', () => {
    const asks = Array.from({ length: 50 }, (_, key) => readThrough(0, key));
    const lives = (ttlJitterRatio: number): number[] => {
      const { refresh, cache } = run({ ttlJitterRatio, capacity: 100 }, asks, { workers: 50 }).state(
        'cache',
      ) as CacheNodeState;
      expect(refresh.facts.size).toBe(ttlJitterRatio > 0 ? 50 : 0);
      return cache.expiresAtUs.slice(1).map((us) => us / 1000 - 21);
    };
    expect(new Set(lives(0))).toEqual(new Set([100]));
    const apart = lives(0.5);
    expect(new Set(apart).size).toBe(50);
    expect(Math.min(...apart)).toBeGreaterThanOrEqual(50);
    expect(Math.max(...apart)).toBeLessThanOrEqual(100);
  });

  it('[RF7] remembers that a key does not exist', () => {
    const asks = [readThrough(0), readThrough(50), readThrough(400)];
    expect(run({ missingTtlMs: 300 }, asks, { missingKeys: 2 }).count('db.reads')).toBe(2);
    expect(run({ forgetsMissing: true }, asks, { missingKeys: 2 }).count('db.reads')).toBe(3);
  });

  it('forgets what it knew of copies that had to leave', () => {
    const asks = Array.from({ length: 50 }, (_, key) => readThrough(key * 30, key));
    const { refresh } = run({ graceMs: 10_000, capacity: 5 }, asks).state('cache') as CacheNodeState;
    expect([...refresh.facts.keys()]).toEqual([45, 46, 47, 48, 49]);
  });

  it('with a sliding TTL a copy in use never comes to its end', () => {
    const asks = Array.from({ length: 10 }, (_, i) => readThrough(i * 90));
    const planned = run({ ttlMode: 'sliding', graceMs: 50, earlyRefresh: 1 }, asks);
    expect(planned.count('db.reads')).toBe(1);
  });
});
