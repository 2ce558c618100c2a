/** Caches one behind the other: what is asked, kept, given away and told to peers. */
import { describe, expect, it } from 'vitest';
import type { ParamValue } from '../../../kernel/shared/params';
import { US_PER_S } from '../../../kernel/shared/time';
import { nodeOf } from '../../../kernel/world';
import { inputsOf } from '../../../labs/testing/runs';
import { createLog } from '../../../run/shared/log';
import { Session } from '../../../run/session';
import { runViewOf } from '../../../run/metrics/view';
import type { RunView } from '../../../scenario/lab/types';
import { builtIn } from '../../../scenario/model/parts';
import type { Scenario } from '../../../scenario/system/types';
import type { CacheLevelState } from './index';

const store = (id: string, y: number): Scenario['nodes'][number] => ({
  id,
  kind: 'cache-level',
  group: 'stores',
  at: [2, y],
  params: { next: 'db', peers: 'stores', capacity: 50, ttlMs: 0, lookupTimeMs: 0 },
});

/** Two clients' reads and writes through an instance and two stores to a database. */
const scenario: Scenario = {
  version: 2,
  title: 'Levels',
  seed: 3,
  pace: 1,
  nodes: [
    {
      id: 'clients',
      kind: 'traffic-source',
      at: [0, 0],
      params: { to: 'app', ratePerSec: 100, clients: 2, keys: 40, keySkew: 0.5, timeoutMs: 2000 },
    },
    {
      id: 'app',
      kind: 'cache-level',
      at: [1, 0],
      // s2 is a standby, so that the tests can count what one store holds.
      params: {
        next: 'stores',
        spread: 'first',
        around: 'db',
        capacity: 10,
        ttlMs: 0,
        lookupTimeMs: 0,
        timeoutMs: 200,
      },
    },
    store('s1', 0),
    store('s2', 1),
    { id: 'db', kind: 'database', at: [3, 0], params: { workers: 10, serviceTimeMs: 5, writeTimeMs: 5 } },
  ],
  links: [
    { between: ['clients', 'app'] },
    { between: ['app', 's1'] },
    { between: ['app', 's2'] },
    { between: ['app', 'db'] },
    { between: ['s1', 's2'] },
    { between: ['s1', 'db'] },
    { between: ['s2', 'db'] },
  ],
};

function run(knobs: Readonly<Record<string, ParamValue>>, words: readonly string[] = []): Session {
  const log = createLog(inputsOf(words));
  const session = new Session(
    builtIn,
    { scenario, knobs, seed: 3, invariants: [], log },
    { clockMs: () => 0 },
  );
  session.advance(10 * US_PER_S);
  return session;
}

function keysIn({ sim }: Session, id: string): number[] {
  const state = nodeOf(sim.world, id)?.state as CacheLevelState;
  return [...state.level.entries.keys()].map(Number);
}

describe('two levels on a topic', () => {
  /** Client 0 reads the related page of key 0, and client 1 the key. One write of 10 kB passes `a` at 2 s. */
  function afterWrite(onNews: string): RunView {
    const params = { next: 'db', tells: 'bus', ttlMs: 0, relatedEvery: 2, onNews };
    const source = (id: string, own: Record<string, ParamValue>): Scenario['nodes'][number] => ({
      ...{ id, kind: 'traffic-source', at: [0, 0] },
      params: { keys: 1, clients: 1, arrivals: 'even', ratePerSec: 10, ...own },
    });
    const nodes: Scenario['nodes'] = [
      source('writer', { to: 'a', ratePerSec: 0, writeRatio: 1, requestKb: 10 }),
      source('listA', { to: 'a', firstClient: 0 }),
      source('listB', { to: 'b', firstClient: 0 }),
      source('item', { to: 'b', firstClient: 1 }),
      ...['a', 'b'].map((id) => ({ id, kind: 'cache-level', group: 'apps', at: [1, 0] as const, params })),
      { id: 'db', kind: 'database', at: [2, 0], params: { serviceTimeMs: 1, writeTimeMs: 1 } },
      { id: 'bus', kind: 'topic', at: [2, 1], params: { subscribers: 'apps' } },
    ];
    const links = 'writer-a listA-a listB-b item-b a-db b-db a-bus b-bus'
      .split(' ')
      .map((pair) => ({ between: pair.split('-') as [string, string], latencyMs: 1 }));
    const log = createLog(inputsOf(['2s do writer request']));
    const spec = { scenario: { ...scenario, nodes, links }, knobs: {}, seed: 3, invariants: [], log };
    const session = new Session(builtIn, spec, { clockMs: () => 0 });
    session.advance(4 * US_PER_S);
    return runViewOf(session);
  }

  // Each of the three readers sends ten reads a second.
  it.each([
    ['ignore', 30],
    ['invalidate', 20],
    ['update', 20],
    ['tag', 0],
  ])('[ML7] %s leaves %i stale reads a second', (onNews, stale) => {
    expect(afterWrite(onNews).count('staleReads', 2.5, 3.5)).toBe(stale);
  });

  it.each([
    ['ignore', 0],
    ['invalidate', 0.2],
    ['tag', 0.2],
    ['update', 10],
  ])('[ML8] %s sends %f kB', (onNews, kb) => {
    expect(afterWrite(onNews).count('bus.passedOnKb')).toBeCloseTo(kb);
  });
});

describe('a cache level', () => {
  it('asks the next level for what it misses, and leaves a copy on the way', () => {
    const session = run({});
    const view = runViewOf(session);
    expect(view.count('db.reads')).toBe(40);
    expect(view.count('s1.lookups')).toBe(view.count('app.lookups') - view.count('app.hits'));
    expect(keysIn(session, 's1')).toHaveLength(40);
    for (const key of keysIn(session, 'app')) expect(keysIn(session, 's1')).toContain(key);
  });

  it('by key: no key lies at two members', () => {
    const session = run({ 'app.spread': 'byKey' });
    const [first, second] = ['s1', 's2'].map((id) => keysIn(session, id));
    expect(first.length + second.length).toBe(40);
    expect(first.filter((key) => second.includes(key))).toEqual([]);
  });

  it('replicated: every key lies at both', () => {
    const session = run({ 'app.spread': 'inTurn', 'stores.copiesToPeers': true });
    expect(keysIn(session, 's1').sort()).toEqual(keysIn(session, 's2').sort());
    expect(runViewOf(session).count('db.reads')).toBeLessThan(45);
  });

  it('exclusive: what it has is not below, and what it drops is', () => {
    const session = run({ 'app.takes': 'entry' });
    const [above, below] = ['app', 's1'].map((id) => keysIn(session, id));
    expect(above).toHaveLength(10);
    expect(below).toHaveLength(30);
    expect(above.filter((key) => below.includes(key))).toEqual([]);
  });

  it('tries the other member, then the way around', () => {
    const one = runViewOf(run({}, ['0s crash s1']));
    expect([one.count('errorsPerSec'), one.count('s2.lookups') > 0]).toEqual([0, true]);
    const both = runViewOf(run({}, ['0s crash s1', '0s crash s2']));
    expect([both.count('errorsPerSec'), both.count('db.reads') > 40]).toEqual([0, true]);
    expect(
      runViewOf(run({ 'app.around': '' }, ['0s crash s1', '0s crash s2'])).count('errorsPerSec'),
    ).toBeGreaterThan(0);
  });

  it('revalidation: a level in between passes the question for a version on, and its answer back', () => {
    const view = runViewOf(run({ 'app.versioned': true, 'app.around': '' }));
    expect([view.count('errorsPerSec'), view.count('staleReads')]).toEqual([0, 0]);
    expect(view.count('app.hits')).toBeGreaterThan(100);
    expect(view.count('db.reads')).toBe(40);
  });

  it('after a write: updates its copy, deletes it, or goes on serving the old value', () => {
    const stale = (onWrite: string): number =>
      runViewOf(run({ 'clients.writeRatio': 0.2, 'app.onWrite': onWrite })).count('staleReads');
    expect([stale('update'), stale('delete')]).toEqual([0, 0]);
    expect(stale('nothing')).toBeGreaterThan(0);
  });
});
