/** Real values meet no hidden cap, and each limit that remains gets a sentence. */
import { describe, expect, it } from 'vitest';
import { createStreams, sampleZipf, streamOffset, zipfTable } from '../kernel/index';
import { displayOf } from '../nodes/display/index';
import { part, runSystem, systemOf, team } from '../labs/testing/own-system';
import { buildModel, type KnobValues } from '../scenario/model/build';
import { lacksOf } from '../scenario/model/warnings/lacks';
import { builtIn } from '../scenario/model/parts';
import type { Scenario } from '../scenario/system/types';
import { draw } from './testing/draw';

const WARM = { startsWarm: true, ttlMs: 86_400_000 };
const users = (keys: number, to = 'api') =>
  part('users', 'traffic-source', { to, keys, keySkew: 0, ratePerSec: 1000, writeRatio: 0 });
const db = part('db', 'database', { workers: 100, serviceTimeMs: 0.1 });
const api = part('api', 'service', {
  workers: 10_000,
  serviceTimeMs: 0.1,
  data: 'cache db',
});
const cached = (keys: number, params: KnobValues, count = 1): Scenario =>
  systemOf(users(keys), api, team('cache', count, 'cache', { ...WARM, ...params }), db);
const cdn = (keys: number, params: KnobValues): Scenario =>
  systemOf(users(keys, 'cache'), team('cache', 1, 'cache-level', { ...WARM, next: 'db', ...params }), db);

type Run = ReturnType<typeof runSystem>;
const missShare = ({ count }: Run, fromSec = 0): number =>
  count('db.requests.completed', fromSec) / count('requests.completed', fromSec);
function entriesIn({ session: { sim, model } }: Run, id: string): unknown {
  const index = model.nodeIndex.get(id) ?? -1;
  const { state, params } = sim.world.nodes[index];
  return (displayOf(model.nodes[index].kind).inspect(state, params, 0) as { entries: number }).entries;
}

describe('a warm cache', () => {
  it.each([
    ['500,000 keys', cached(500_000, { capacity: 500_000 })],
    ['100 million keys', cached(1e8, { capacity: 1e8 })],
    ['three nodes with a third each', cached(3e6, { capacity: 1e6 }, 3)],
    ['a CDN', cdn(5e6, { capacity: 5e6 })],
  ])('misses nothing when all keys fit: %s', (_name, scenario) => {
    const run = runSystem(scenario, 1);
    expect(run.count('requests.completed')).toBeGreaterThan(900);
    expect(missShare(run)).toBe(0);
  });

  // Keys are equally popular, so any policy hits with the share of the keys that it holds. 3σ is 0.03.
  it.each([
    ['LRU', cached(120_000, { capacity: 30_000 })],
    ['ARC', cached(120_000, { capacity: 30_000, policy: 'arc' })],
    ['a CDN', cdn(120_000, { capacity: 30_000 })],
  ])('stays full, and hits a quarter when a quarter fits: %s', (_name, scenario) => {
    const run = runSystem(scenario, 2);
    expect(Math.abs(missShare(run) - 0.75)).toBeLessThan(0.03);
    expect(entriesIn(run, 'cache1')).toBe(30_000);
  });

  it.each([cached, cdn])('shrinks with its capacity, and can be emptied: %#', (make) => {
    const scenario = make(1e7, { capacity: 1e7 });
    expect(entriesIn(runSystem(scenario, 0.6, ['0.5s set cache.capacity 50000']), 'cache1')).toBe(50_000);
    expect(missShare(runSystem(scenario, 1.5, ['0.5s do cache1 empty']), 1)).toBeGreaterThan(0.99);
  });

  it('lets untouched keys expire like the others', () => {
    expect(missShare(runSystem(cached(1e7, { capacity: 1e7, ttlMs: 1000 }), 2), 1)).toBeGreaterThan(0.99);
  });

  it('gives its untouched keys to a standby that has restarted', () => {
    const pair = cached(1e6, { capacity: 1e6, standby: true, failoverMs: 500 }, 2);
    const run = runSystem(pair, 5, ['0.2s..0.4s crash cache2', '1s crash cache1']);
    expect(entriesIn(run, 'cache2')).toBe(1e6);
    expect(missShare(run, 4)).toBe(0);
  });
});

describe('more keys than a table can list', () => {
  it.each([0, 0.8, 1, 1.2])('follow the Zipf law with the exponent %d', (alpha) => {
    const [keys, draws] = [1_200_000, 40_000];
    const streams = createStreams();
    const offset = streamOffset(streams, 1, 'keys');
    const ranks = Array.from({ length: draws }, () =>
      sampleZipf(streams.words, offset, zipfTable(keys, alpha)),
    );
    const weightBelow = (end: number): number => {
      let sum = 0;
      for (let rank = 1; rank <= end; rank++) sum += rank ** -alpha;
      return sum;
    };
    const all = weightBelow(keys);
    // 4σ is at most 0.01.
    for (const end of [10, 10_000, 50_000, 600_000])
      expect(
        Math.abs(ranks.filter((rank) => rank < end).length / draws - weightBelow(end) / all),
      ).toBeLessThan(0.01);
    expect(ranks.every((rank) => Number.isInteger(rank) && rank >= 0 && rank < keys)).toBe(true);
  });
});

describe('a database', () => {
  const writes = { 'clients.ratePerSec': 2000, 'clients.writeRatio': 1, 'clients.keys': 1e8 };

  it('replicates 2,000 writes a second, and warns when its shipments are too small for that', () => {
    const scenario = draw('clients replica clients>db');
    const group = scenario.nodes.find(({ kind }) => kind === 'replica')?.group ?? '';
    const usual = { ...writes, [`${group}.workers`]: 100, [`${group}.serviceTimeMs`]: 1 };
    const small = { ...usual, [`${group}.shipEveryMs`]: 200, [`${group}.shipEntries`]: 200 };
    // One interval of 200 ms holds 400 writes. With 200 entries each, 1,000 a second stay behind.
    expect(runSystem(scenario, 3, [], usual).mean('db1.unsent', 2)).toBeLessThan(400);
    expect(runSystem(scenario, 3, [], small).mean('db1.unsent', 2)).toBeGreaterThan(2000);
    expect(lacksOf(buildModel(builtIn, scenario, usual))).toEqual([]);
    expect(lacksOf(buildModel(builtIn, scenario, small)).join()).toContain('at most 1,000 writes a second');
    const slow = { ...usual, [`${group}.applyTimeMs`]: 5 };
    // At 5 ms each, 200 of the 2,000 writes are applied in a second.
    expect(runSystem(scenario, 3, [], usual).mean('db2.toApply', 2)).toBeLessThan(400);
    expect(runSystem(scenario, 3, [], slow).mean('db2.toApply', 2)).toBeGreaterThan(3000);
    expect(lacksOf(buildModel(builtIn, scenario, slow)).join()).toMatch(/applies at most 200 writes.*Lower /);
  });

  it('spreads 100 million keys over 64 shards, and warns when a range does not cover them', () => {
    const scenario = draw('clients shard*64 clients>db');
    const { count } = runSystem(scenario, 2, [], { ...writes, 'clients.keySkew': 0 });
    expect(count('requests.completed', 1)).toBeGreaterThan(1800);
    const ranged = buildModel(builtIn, scenario, { ...writes, 'db-planner.scheme': 'range' });
    expect(lacksOf(ranged).join()).toContain('knows only 4,000 keys');
  });
});

describe('each stated limit', () => {
  const shop = draw('clients limiter service cache queue clients>limiter limiter>api api>cache api>jobs');

  it.each([
    ['clients.ratePerSec', 1e6],
    ['clients.keys', 1e9],
    ['clients.clients', 1e9],
    ['limiter.limiterLimit', 1e7],
    ['api.workers', 1e5],
    ['api.queueCapacity', 1e6],
    ['api.serviceTimeMs', 600_000],
    ['cache.capacity', 1e9],
    ['cache.ttlMs', 86_400_000],
    ['jobs.capacity', 1e6],
  ])('of %s can be reached, and a value past it is refused with the range', (knob, most) => {
    const { session } = runSystem(shop, 0.005, [], { [knob]: most });
    const [name, param] = knob.split('.');
    expect(session.sim.world.nodes.find(({ id }) => id === name)).toMatchObject({
      up: true,
      params: { [param]: most },
    });
    for (const value of [most + 1, 1e15])
      expect(() => buildModel(builtIn, shop, { [knob]: value })).toThrow(
        new RegExp(`to ${most}\\b.* too high`),
      );
  });
});
