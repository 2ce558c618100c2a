/**
 * GT KF-1, KF-3 and KF-5 to KF-7: partitioned logs without delays, with the defaults of their nodes.
 * Sources:
 * - KF-5: published in documentation of Apache Kafka, consumer configuration.
 * - KF-6: computed.
 * - KF-7: follows from the definitions.
 */
import { describe, expect, it } from 'vitest';
import { at, during } from '../../../kernel/testing/tiny';
import { conservationProblems, counted } from '../../../kernel/testing/conservation';
import { findNonPlainData } from '../../../kernel/plain';
import type { Simulation } from '../../../kernel/simulation';
import { US_PER_S } from '../../../kernel/shared/time';
import { nodeOf } from '../../../kernel/world';
import { readLog } from '../../../patterns/partitioned-log/index';
import type { ResultsState } from '../results/state';
import { brokerIn, consumerIn, runCluster } from '../testing/log-cluster';

const all = { acks: 'all', ratePerSec: 100, arrivals: 'even', keys: 20 };

function numbersIn(sim: Simulation, id: string, partition: number): number[] {
  const log = brokerIn(sim, id).durable.logs[partition];
  return readLog(log, 0, Infinity, Infinity).flatMap(({ records }) => records.numbers);
}

function missingIn(sim: Simulation): number[] {
  const results = nodeOf(sim.world, 'results')?.state as ResultsState;
  return [...(results.durable.producers.get('producers')?.arrivals.missing ?? [])];
}

describe('partitions', () => {
  it('GT KF-1: of four consumers three read three partitions, and a key is always in the same one', () => {
    const params = { 'log-producer': all, 'log-consumer': { serviceTimeMs: 1 } };
    const sim = runCluster({ consumers: 4, partitions: 3, params }, 4);
    const handled = ['c1', 'c2', 'c3', 'c4'].map((id) => counted(sim, `${id}.handled`));
    expect(handled.filter((count) => count > 0)).toHaveLength(3);
    const homes = new Map<number, Set<number>>();
    for (const [place, log] of brokerIn(sim, 'b1').durable.logs.entries())
      for (const { records } of readLog(log, 0, Infinity, Infinity))
        for (const key of records.keys) homes.set(key, (homes.get(key) ?? new Set()).add(place));
    expect(homes.size).toBe(20);
    expect([...homes.values()].every(({ size }) => size === 1)).toBe(true);
    expect(conservationProblems(sim)).toEqual([]);
    expect(findNonPlainData(sim.world)).toEqual([]);
  });
});

describe('a consumer that is gone', () => {
  it.each([0.1, 1, 1.9, 2.9])(
    'GT KF-5: crashed %d s after a heartbeat it is out 45 s after that heartbeat',
    (after) => {
      const crash = at(9000 + after * 1000, 'crash', 'c1');
      const params = { 'log-producer': { ratePerSec: 1 } };
      const sim = runCluster({ consumers: 2, partitions: 2, params, inputs: [crash] }, 9 + 45 - 0.01);
      expect(counted(sim, 'group.sessionsEnded')).toBe(0);
      sim.advance((9 + 45 + 0.01) * US_PER_S);
      expect(counted(sim, 'group.sessionsEnded')).toBe(1);
    },
  );

  it('GT KF-5: stuck in a poll it leaves after five minutes, though its heartbeats go on', () => {
    const params = {
      'log-producer': { ratePerSec: 1, arrivals: 'even', keys: 1 },
      'log-consumer': { serviceTimeMs: 500, serviceShape: 'constant' },
    };
    const inputs = [at(2700, 'slow', 'c1', 1000), at(2700, 'slow', 'c2', 1000)];
    const sim = runCluster({ consumers: 2, partitions: 2, params, inputs }, 302.9);
    expect(counted(sim, 'c1.hangs') + counted(sim, 'c2.hangs')).toBe(0);
    sim.advance(303.1 * US_PER_S);
    expect(counted(sim, 'c1.hangs') + counted(sim, 'c2.hangs')).toBe(1);
    expect(counted(sim, 'group.sessionsEnded')).toBe(0);
  });
});

describe('lag', { timeout: 60_000 }, () => {
  it('GT KF-6: after 60 s without a reader 6000 records wait, and they are done 120 s later', () => {
    // Records arrive in batches of ten. Three records take 20 ms, so the consumer processes 150 per second.
    const batch = 10;
    const params = {
      'log-producer': { ...all, keys: 1, lingerMs: 95 },
      'log-consumer': { serviceTimeMs: 20 / 3, serviceShape: 'constant', atOnce: 3, results: '' },
      group: { sessionTimeoutMs: 600_000 },
    };
    const sim = runCluster(
      { consumers: 1, partitions: 1, params, inputs: [during(10_000, 70_000, 'pause', 'c1')] },
      10,
    );
    const lagAt = (sec: number): number => {
      sim.advance(sec * US_PER_S);
      return brokerIn(sim, 'b1').durable.logs[0].end - consumerIn(sim, 'c1').readings[0].position;
    };
    const before = lagAt(10);
    expect(before).toBeLessThanOrEqual(batch);
    expect(lagAt(70) - before).toBe(6000);
    expect(Math.abs(lagAt(130) - before - 3000)).toBeLessThanOrEqual(3);
    expect(lagAt(189)).toBeGreaterThan(50 - batch);
    expect(lagAt(190.1)).toBeLessThanOrEqual(batch);
  });
});

describe('writes', () => {
  const cluster = { consumers: 1, partitions: 3 };
  const fast = {
    'log-controller': { sessionTimeoutMs: 500, preferMs: 0 },
    'log-broker': { minInSync: 2, heartbeatMs: 100, requestTimeoutMs: 300 },
    'log-consumer': { serviceTimeMs: 1, requestTimeoutMs: 300 },
  };

  it('GT KF-7: with acks all the first loss costs nothing, the second stops all writes, and no record is lost', () => {
    const params = { ...fast, 'log-producer': { ...all, requestTimeoutMs: 300 } };
    const inputs = [
      during(4000, 16_000, 'crash', 'b1'),
      during(8000, 16_000, 'crash', 'b2'),
      at(20_000, 'spike', 'producers', 0),
    ];
    const sim = runCluster({ ...cluster, params, inputs }, 4);
    const acknowledgedAt = (sec: number): number => {
      sim.advance(sec * US_PER_S);
      return counted(sim, 'producers.acknowledged');
    };
    const [first, second] = [acknowledgedAt(8), acknowledgedAt(9)];
    expect(first).toBeGreaterThan(750);
    expect(acknowledgedAt(16)).toBe(second);
    expect(counted(sim, 'b3.refusedTooFew')).toBeGreaterThan(0);
    expect(acknowledgedAt(30)).toBe(counted(sim, 'producers.requests.arrived'));
    expect(missingIn(sim)).toEqual([]);
    expect(['b1', 'b2', 'b3'].map((id) => counted(sim, `${id}.acknowledgedLost`))).toEqual([0, 0, 0]);
  });

  it('GT KF-7: with acks 1 a crashed leader loses exactly what no follower had', () => {
    const params = { ...fast, 'log-producer': { ...all, acks: 'leader', requestTimeoutMs: 300 } };
    const inputs = [
      during(3000, 8000, 'cut', 'b1->b2'),
      during(3000, 8000, 'cut', 'b1->b3'),
      during(4300, 8000, 'crash', 'b1'),
      at(12_000, 'spike', 'producers', 0),
    ];
    const sim = runCluster({ ...cluster, params, inputs }, 4.3);
    const followed = new Set(['b2', 'b3'].flatMap((id) => numbersIn(sim, id, 0)));
    const suffix = numbersIn(sim, 'b1', 0).filter((number) => !followed.has(number));
    expect(suffix.length).toBeGreaterThan(5);
    sim.advance(20 * US_PER_S);
    expect(missingIn(sim)).toEqual(suffix);
    expect(counted(sim, 'b1.acknowledgedLost')).toBe(suffix.length);
  });
});
