/**
 * Every invariant about Raft holds while its rule does, and breaks without it. Both runs have the same seed and faults.
 */
import { describe, expect, it } from 'vitest';
import { invariants } from '../../invariants';
import type { AnyInvariant } from '../../../kernel/invariants/invariant';
import { Simulation } from '../../../kernel/simulation';
import { at, during, MS } from '../../../kernel/testing/tiny';
import { FIGURE_8, scheduleOf, upheavalOf } from '../raft-server/testing/schedules';
import { clusterModel, type ClusterParts } from '../raft-server/testing/cluster';
import { searchSchedules, watchCluster } from '../testing/invariants';

function invariant(id: string): AnyInvariant {
  const found = invariants.get(id);
  if (!found) throw new Error(`There is no invariant called ${id}.`);
  return found;
}

const UNTIL_MS = 2_500;

function watchSeed(id: string, seed: number, server: ClusterParts['server']) {
  const { parts, inputs } = scheduleOf(seed, 2_000);
  const all = { ...parts, server: { ...parts.server, ...server } };
  return watchCluster(invariant(id), all, inputs, UNTIL_MS);
}

describe('under random faults', () => {
  // Each search began at seed 1. Seeds without a result are left out.
  it.each([
    ['raft-election-safety', 'votesTwice', 1, /were elected in term/],
    ['raft-log-matching', 'votesTwice', 1, /differs from the others at entry/],
    ['raft-leader-append-only', 'votesTwice', 130, /has dropped entry/],
    ['raft-leader-completeness', 'ignoresLogs', 1, /lacks entry .* which was committed/],
    ['raft-state-machine-safety', 'ignoresLogs', 1, /applied entry .* where entry .* was applied before/],
    ['raft-election-safety', 'halfIsEnough', 1, /were elected in term/],
    ['raft-state-machine-safety', 'halfIsEnough', 1, /was applied before/],
    ['raft-committed-survives', 'losesDisk', 1, /has dropped entry .* still hold it/],
    ['raft-exactly-once', 'forgetsSessions', 1, /applied \d+ commands/],
  ])('%s holds, and breaks with %s', { timeout: 60_000 }, (id, rule, from, words) => {
    const { seed, says } = searchSchedules(invariant(id), { [rule]: true }, { from, to: from + 30 });
    expect(says).toMatch(words);
    expect(watchSeed(id, seed, { [rule]: true }).brokenAtMs).toBeGreaterThan(0);
    expect(watchSeed(id, seed, { [rule]: false }).brokenAtMs).toBe(-1);
  });

  it('raft-reads-are-fresh holds, and breaks with local reads', { timeout: 60_000 }, () => {
    const { seed, says } = searchSchedules(invariant('raft-reads-are-fresh'), { reads: 'local' });
    expect(says).toMatch(/when the client asked/);
    for (const safe of ['readIndex', 'log'])
      expect(watchSeed('raft-reads-are-fresh', seed, { reads: safe }).brokenAtMs).toBe(-1);
  });

  it('raft-linearizable holds, and breaks with local reads', { timeout: 60_000 }, () => {
    const { seed, says } = searchSchedules(
      invariant('raft-linearizable'),
      { reads: 'local' },
      { from: 270, to: 300 },
    );
    expect(says).toMatch(/fits in no order/);
    for (const safe of ['readIndex', 'log'])
      expect(watchSeed('raft-linearizable', seed, { reads: safe }).brokenAtMs).toBe(-1);
  });

  it.each([
    [1.1, false],
    [10, true],
  ])(
    'a leader whose clock is ten times too slow, clock rate bound %f: lease reads fresh %s',
    (bound, fresh) => {
      const parts: ClusterParts = {
        clients: 2,
        server: { reads: 'lease', checkQuorum: true, clockRateBound: bound },
        client: { thinkTimeMs: 20, attemptTimeoutMs: 100 },
      };
      const reads = invariant('raft-reads-are-fresh');
      const [leader] = watchCluster(reads, parts, [], 1_500).leaders();
      const others = ['s1', 's2', 's3', 's4', 's5'].filter((id) => id !== leader);
      const inputs = [
        // c1 only reads, so it does not notice that its leader is isolated.
        at(1_400, 'set', 'c1.writeRatio', 0),
        during(1_500, 4_000, 'drift', leader, 0.1),
        during(1_500, 4_000, 'partition', `${leader} | ${others.join(',')}`),
      ];
      expect(watchCluster(reads, parts, inputs, 4_000).brokenAtMs === -1).toBe(fresh);
    },
  );

  it(
    'lease reads are fresh while no clock jumps and everybody keeps to the lease',
    { timeout: 60_000 },
    () => {
      for (let seed = 1; seed <= 60; seed++) {
        const { parts, inputs } = scheduleOf(seed, 2_000);
        const baseline = inputs.filter(({ action }) => action !== 'skew');
        const server = { ...parts.server, reads: 'lease', checkQuorum: true };
        const run = watchCluster(invariant('raft-reads-are-fresh'), { ...parts, server }, baseline, UNTIL_MS);
        expect([seed, run.says]).toEqual([seed, expect.stringMatching(/All were up to date/)]);
      }
    },
  );
});

describe('GT R-5b: figure 8 on real servers', () => {
  const INVARIANTS = ['raft-committed-survives', 'raft-leader-completeness'];

  it.each(INVARIANTS)('%s holds, and breaks when copies of older terms are counted', (id) => {
    const { parts, inputs } = FIGURE_8;
    const sound = watchCluster(invariant(id), parts, inputs, 1_300);
    expect(sound.refusals).toEqual([]);
    expect(sound.brokenAtMs).toBe(-1);
    expect(sound.leaders()).toEqual(['s5']);
    const broken = { ...parts, server: { ...parts.server, countsOldTerms: true } };
    const run = watchCluster(invariant(id), broken, inputs, 1_300);
    expect(run.brokenAtMs).toBeGreaterThan(1_100);
    expect(run.says).toMatch(/entry 2 of term 1 \(write\)/);
  });

  it.each(INVARIANTS)('%s: a bounded random search finds it too', { timeout: 60_000 }, (id) => {
    const search = (countsOldTerms: boolean) =>
      searchSchedules(invariant(id), { countsOldTerms }, { to: 50, schedule: upheavalOf });
    expect(search(true).says).toMatch(/which was committed/);
    expect(search(false)).toEqual({ seed: 0, says: '' });
  });
});

describe('asked only when a server says that its state has changed', () => {
  const lazy = [...invariants.values()].filter(
    ({ id, on }) => id.startsWith('raft-') && on.includes('state'),
  );
  /** The same invariants, but checked after every event for every server and every entry. */
  const naive = lazy.map((invariant): AnyInvariant => ({
    ...invariant,
    on: ['node', 'mode', 'input', 'timer', 'deliver', 'send'],
    check: (memo, world) => {
      if ('seen' in (memo as object)) (memo as { seen: unknown[] }).seen = [];
      return invariant.check(memo, world, -1);
    },
  }));

  it.each(['votesTwice', 'ignoresLogs', 'halfIsEnough', 'losesDisk', 'forgetsSessions'])(
    'they break at the same event as when asked after every one: %s @slow',
    { timeout: 60_000 },
    (rule) => {
      let broken = 0;
      for (let seed = 1; seed <= 16; seed++) {
        const { parts, inputs } = scheduleOf(seed, 2_000);
        const brokenAt = (invariants: AnyInvariant[]) => {
          const server = { ...parts.server, [rule]: true };
          const sim = new Simulation(clusterModel({ ...parts, server, invariants }));
          sim.setInputs(inputs);
          sim.advance(UNTIL_MS * MS);
          return sim.world.invariants.map(({ brokenAtEvent }, index) => [
            invariants[index].id,
            brokenAtEvent,
          ]);
        };
        const events = brokenAt(lazy);
        expect(events).toEqual(brokenAt(naive));
        broken += events.filter(([, event]) => Number(event) >= 0).length;
      }
      expect(broken).toBeGreaterThan(0);
    },
  );
});

describe('a leader in time', () => {
  /** s1 cannot win, because its log is old, and starts more elections than the others. Then the leader crashes. */
  const parts = (putsOffForEveryone: boolean): ClusterParts => ({
    server: { electionTimeoutMinMs: 400, electionTimeoutMaxMs: 600, putsOffForEveryone },
    each: { s1: { electionTimeoutMinMs: 100, electionTimeoutMaxMs: 120 } },
  });
  const isolated = during(0, 3_000, 'isolate', 's1');
  const [leader] = watchCluster(invariant('raft-leader-in-time'), parts(false), [isolated], 2_900)
    .leaders()
    .slice(-1);
  const inputs = [isolated, at(3_000, 'crash', leader)];

  it('comes although one server stands again and again', () => {
    const run = watchCluster(invariant('raft-leader-in-time'), parts(false), inputs, 12_000);
    expect(run.brokenAtMs).toBe(-1);
    expect(run.leaders()).toHaveLength(1);
  });

  it('does not come when every request for a vote puts the others off', () => {
    const run = watchCluster(invariant('raft-leader-in-time'), parts(true), inputs, 12_000);
    expect(run.brokenAtMs).toBeGreaterThan(9_000);
    expect(run.says).toMatch(/has had no leader for 10 election timeouts/);
  });

  it('is not asked for while no majority runs', () => {
    const most = ['s1', 's2', 's3'].map((id) => at(1_000, 'crash', id));
    expect(watchCluster(invariant('raft-leader-in-time'), {}, most, 9_000).brokenAtMs).toBe(-1);
  });
});
