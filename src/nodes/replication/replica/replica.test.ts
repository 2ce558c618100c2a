import { describe, expect, it } from 'vitest';
import { invariants } from '../../invariants';
import type { Context } from '../../../kernel/node/contract';
import type { Input } from '../../../kernel/shared/input';
import type { AnyInvariant } from '../../../kernel/invariants/invariant';
import { invariantStatuses } from '../../../kernel/invariants/invariant';
import { createStreams, nextBelow, streamOffset } from '../../../kernel/random/random';
import { conservationProblems } from '../../../kernel/testing/conservation';
import { at, during, nodeIn, plannedKind } from '../../../kernel/testing/tiny';
import type { WitnessState } from '../failover-witness/index';
import { databaseIds, logOf, primariesIn, replicaIn, runGroup, type GroupParts } from './testing/group';

/** Runs take long on a busy machine. */
const PATIENT = { timeout: 60_000 };

const PROMISES = ['one-primary-acknowledges', 'primary-has-acknowledged-writes'].map(
  (id) => invariants.get(id) as AnyInvariant,
);
const BASE: GroupParts = {
  witness: {},
  router: { timeoutMs: 300 },
  source: { ratePerSec: 20 },
  latencyMs: 10,
  invariants: PROMISES,
  // Counters of closed windows are kept elsewhere.
  options: { without: ['windows', 'hash'] },
};

function counted(sim: ReturnType<typeof runGroup>, name: string): number {
  return sim.world.metrics.counters[sim.model.catalog.places.get(name)?.index ?? -1];
}

describe('a replica', PATIENT, () => {
  it('[RP2, RP3] that was away, or comes anew, gets what it lacks', () => {
    const inputs = [
      during(500, 3_000, 'crash', 'db2'),
      during(1_000, 4_000, 'isolate', 'db3'),
      at(5_000, 'leave', 'db2'),
    ];
    const sim = runGroup(
      { ...BASE, source: { ratePerSec: 200 } },
      [...inputs, at(6_000, 'join', 'db2')],
      8_000,
    );
    const log = logOf(sim, 'db1').slice(0, 1_400);
    expect(log).toHaveLength(1_400);
    for (const id of ['db2', 'db3']) expect(logOf(sim, id).slice(0, 1_400)).toEqual(log);
    expect(conservationProblems(sim)).toEqual([]);
  });

  it('[RP4, RP6] that was primary throws away what the new one lacks, and counts what it had acknowledged', () => {
    const replica = { shipEveryMs: 400 };
    const inputs = [during(2_950, 8_000, 'crash', 'db1')];
    const before = runGroup({ ...BASE, replica }, inputs, 7_000);
    const [primary] = primariesIn(before);
    const own = logOf(before, 'db1').length;
    const kept = logOf(before, primary).findIndex(({ term }) => term === 2);
    expect(own).toBeGreaterThan(kept);
    const sim = runGroup({ ...BASE, replica }, inputs, 12_000);
    expect(counted(sim, 'db1.discarded')).toBe(own - kept);
    expect(counted(sim, 'lostWrites')).toBe(own - kept);
    const [old, now] = [logOf(sim, 'db1'), logOf(sim, primary)];
    expect(old.length).toBeGreaterThan(own);
    expect(old).toEqual(now.slice(0, old.length));
    for (const [key, row] of replicaIn(sim, 'db1').durable.store.rows)
      expect(row).toBe(old.findLast((entry) => entry.key === key));
  });

  it('[RP8] that confirms what readers see is never behind an acknowledged write', () => {
    const replica = { waitsFor: 'all', confirms: 'applied', applyTimeMs: 20 };
    const parts = { ...BASE, replica, source: { ratePerSec: 30, writeRatio: 0.5, keys: 5 }, router: {} };
    const stale = (confirms: string): number =>
      counted(runGroup({ ...parts, replica: { ...replica, confirms } }, [], 20_000), 'staleReads');
    expect(stale('applied')).toBe(0);
    expect(stale('received')).toBeGreaterThan(0);
  });
});

describe('a health check', PATIENT, () => {
  it('reads like a client, and does not make a replica primary', () => {
    const statuses: string[] = [];
    const check = (to: string) => (ctx: Context) => ctx.call(to, 'read', { key: 0 }, { control: true });
    const caller = plannedKind(
      [
        [100, check('db2')],
        [200, check('db1')],
      ],
      { onOutcome: (_ctx, _state, { status }) => void statuses.push(status) },
    );
    const sim = runGroup({ databases: 2, caller }, [], 1_000);
    expect(statuses).toEqual(['completed', 'completed']);
    expect(primariesIn(sim, 2)).toEqual(['db1']);
    expect(replicaIn(sim, 'db2').durable.term).toBe(1);
  });
});

describe('a primary', PATIENT, () => {
  it('that restarts within its lease goes on; after it another leads', () => {
    const soon = runGroup(BASE, [during(2_000, 2_500, 'crash', 'db1')], 6_000);
    expect(primariesIn(soon)).toEqual(['db1']);
    expect(replicaIn(soon, 'db1').durable.term).toBe(1);
    const late = runGroup(BASE, [during(2_000, 6_000, 'crash', 'db1')], 9_000);
    expect(primariesIn(late)).not.toEqual(['db1']);
    expect(replicaIn(late, 'db1').durable.term).toBe(2);
  });

  it('[RP9] stops when the witness is gone, unless it may outlive it, and goes on when it is back', () => {
    const inputs = [during(2_000, 7_000, 'crash', 'witness')];
    const parts = { ...BASE, replica: { outlivesWitness: false } };
    expect(replicaIn(runGroup(BASE, inputs, 6_000), 'db1').role).toBe('primary');
    expect(replicaIn(runGroup(parts, inputs, 6_000), 'db1').role).toBe('fenced');
    expect(primariesIn(runGroup(parts, inputs, 12_000))).toHaveLength(1);
  });

  it('[RP13] that hands over has sent everything first', () => {
    const replica = { shipEveryMs: 2_000 };
    const sim = runGroup({ ...BASE, replica }, [at(4_900, 'do', 'witness', 'failOver')], 12_000);
    expect(primariesIn(sim)).not.toEqual(['db1']);
    expect(primariesIn(sim)).toHaveLength(1);
    expect(counted(sim, 'db1.discarded')).toBe(0);
    expect(invariantStatuses(sim).map(({ brokenAtUs }) => brokenAtUs)).toEqual([-1, -1]);
  });
});

describe('a primary that is told to stop', PATIENT, () => {
  const stop = at(4_900, 'do', 'witness', 'failOverAtOnce');

  it('[RP14] sends nothing first: what the next one lacks is lost', () => {
    const sim = runGroup({ ...BASE, replica: { shipEveryMs: 2_000 } }, [stop], 12_000);
    expect(primariesIn(sim)).not.toEqual(['db1']);
    expect(primariesIn(sim)).toHaveLength(1);
    expect(counted(sim, 'lostWrites')).toBeGreaterThan(5);
    expect(invariantStatuses(sim).map(({ brokenAtUs }) => brokenAtUs > 0)).toEqual([false, true]);
  });

  it('[RP14] acknowledges none of the writes that wait for replicas', () => {
    const replica = { waitsFor: 'all' };
    const slow = at(4_000, 'latency', 'db1->db3', 300_000);
    const sim = runGroup({ ...BASE, replica }, [slow, stop], 12_000);
    expect(counted(sim, 'lostWrites')).toBe(0);
    expect(invariantStatuses(sim).map(({ brokenAtUs }) => brokenAtUs)).toEqual([-1, -1]);
  });
});

describe('failover by hand', PATIENT, () => {
  const parts = { ...BASE, witness: { failover: 'manual' } };
  const crash = during(2_000, 9_000, 'crash', 'db1');

  it('waits for a person', () => {
    const alone = runGroup(parts, [crash], 8_000);
    expect((nodeIn(alone, 'witness').state as WitnessState).mode).toBe('leaderless');
    expect(primariesIn(alone)).toEqual([]);
    const helped = runGroup(parts, [crash, at(6_000, 'do', 'witness', 'failOver')], 8_000);
    expect(primariesIn(helped)).toHaveLength(1);
  });

  it('is not needed when the old primary comes back', () => {
    expect(primariesIn(runGroup(parts, [crash], 12_000))).toEqual(['db1']);
  });
});

describe('whatever fails', PATIENT, () => {
  const COUNT = 4;

  /** Faults at random, some at the same time: crashes, pauses, and databases that only clients can reach. */
  function faultsOf(seed: number): Input[] {
    const streams = createStreams();
    const offset = streamOffset(streams, seed, 'faults');
    const pick = (n: number): number => nextBelow(streams.words, offset, n);
    const ids = databaseIds(COUNT);
    return Array.from({ length: 7 }, () => {
      const [from, id, kind] = [500 + pick(5_000), ids[pick(COUNT)], pick(3)];
      const to = from + 500 + pick(4_000);
      if (kind < 2) return [during(from, to, kind === 0 ? 'crash' : 'pause', id)];
      const others = [...ids, 'witness'].filter((other) => other !== id);
      return others.map((other) => during(from, to, 'cut', `${id}<->${other}`));
    }).flat();
  }

  /** Runs in which each invariant broke, and those in which writes did not come back. */
  function tryOut(
    runs: number,
    witness: GroupParts['witness'],
    replica: GroupParts['replica'] = {},
    actions: readonly Input[] = [],
  ) {
    const broken = [0, 0, 0];
    for (let seed = 1; seed <= runs; seed++) {
      const sim = runGroup(
        {
          ...BASE,
          seed,
          databases: COUNT,
          second: { ratePerSec: 10 },
          witness: { leaseMs: 1_000, askMs: 100, ...witness },
          replica: { waitsFor: 'some', waitsForCount: 2, renewEveryMs: 200, ...replica },
        },
        [...faultsOf(seed), ...actions],
        14_000,
      );
      for (const [i, { brokenAtUs }] of invariantStatuses(sim).entries()) if (brokenAtUs >= 0) broken[i]++;
      const { acknowledged, store } = replicaIn(sim, primariesIn(sim, COUNT)[0] ?? 'db1').durable;
      if (primariesIn(sim, COUNT).length !== 1 || acknowledged < store.entries.length - 5) broken[2]++;
    }
    return broken;
  }

  it('[RP9 to RP12] no acknowledged write is lost when 2 of 3 are waited for and 2 are heard, and writes come back', () => {
    expect(tryOut(100, { answers: 2 })).toEqual([0, 0, 0]);
  });

  it('[RP14] nor when a person has others take over at once', () => {
    const actions = [1_500, 4_000, 6_500].map((ms) => at(ms, 'do', 'witness', 'failOverAtOnce'));
    expect(tryOut(50, { answers: 2 }, {}, actions)).toEqual([0, 0, 0]);
  });

  it('[RP12] with one answer fewer, some are', () => {
    const [two, lost] = tryOut(50, { answers: 1 });
    expect(two).toBe(0);
    expect(lost).toBeGreaterThan(0);
  });

  it('[RP9] when nobody looks at leases, two acknowledge at a time', () => {
    const [two] = tryOut(20, { answers: 1 }, { ignoresLease: true, waitsFor: 'none' });
    expect(two).toBeGreaterThan(0);
  });
});
