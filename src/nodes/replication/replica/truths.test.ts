/**
 * GT K-3g, GT 14.3 and the order statistics of GT section 4 on real nodes.
 * Sources:
 * - K-3g: computed; sojourn time in the queue M/M/1.
 * - The k-th of n: computed; the mean is the sum of 1/i for i from n − k + 1 to n.
 * - 14.3: follows from the definitions.
 */
import { describe, expect, it } from 'vitest';
import { isLong } from '../../../kernel/testing/effort';
import type { Context } from '../../../kernel/node/contract';
import { quantile } from '../../../kernel/metrics/histogram';
import { isGood, type CallEnd } from '../../../kernel/network/message';
import type { Simulation } from '../../../kernel/simulation';
import { at, mesh, MS, nodeIn, tinyKind, tinyLink } from '../../../kernel/testing/tiny';
import type { ReplicaAnswer } from './index';
import { logOf, replicaIn, runGroup, type GroupParts } from './testing/group';

/** Runs take long on a busy machine. */
const PATIENT = { timeout: 120_000 };

const FAST = { without: ['windows', 'hash', 'invariants'] } as const;

function histogramOf({ model, world }: Simulation, name: string) {
  const place = model.catalog.places.get(name);
  if (!place) throw new Error(`There is no metric called ${name}.`);
  return world.metrics.histograms[place.index];
}

describe('GT section 4: a write waits for the k-th fastest of n replicas', PATIENT, () => {
  const WRITES = 1_500;
  const MEAN_MS = 10;

  /** Times to the replicas are exponential, and their flushes and answers take none. Writes are far apart. */
  function waits(k: number, n: number) {
    const sim = runGroup(
      {
        databases: n + 1,
        replica: { waitsFor: 'some', waitsForCount: k, flushMs: 0 },
        source: { mode: 'closed', users: 1, thinkTimeMs: 200, thinkShape: 'constant' },
        links: (ids) => [
          ...mesh(ids).filter(({ from }) => from !== 'db1'),
          ...ids
            .filter((id) => id !== 'db1')
            .map((id) => {
              const latencyUs = {
                name: 'exponential',
                mean: id === 'source' ? 0 : MEAN_MS * MS,
                cv: 1,
              } as const;
              return tinyLink('db1', id, { latencyUs, ordered: false });
            }),
        ],
        options: FAST,
      },
      [],
      WRITES * 215,
    );
    return histogramOf(sim, 'db1.waitsForReplicasMs');
  }

  it.each([
    [1, 3, 0.33333, 0.231],
    [2, 3, 0.83333, 0.6931],
    [3, 3, 1.83333, 1.5784],
    [3, 5, 0.78333, 0.6931],
    [4, 5, 1.28333, null],
    [5, 5, 2.28333, null],
    [4, 7, 0.75952, null],
    [5, 9, 0.74563, null],
  ])('%i of %i: %f times the mean', (k, n, mean, median) => {
    const histogram = waits(k, n);
    const { sum, count } = histogram;
    expect(count).toBeGreaterThan(0.9 * WRITES);
    // The variance of the k-th of n exponential times is the sum of 1/i² for i from n − k + 1 to n.
    let variance = 0;
    for (let i = n - k + 1; i <= n; i++) variance += 1 / (i * i);
    const error = Math.sqrt(variance / count);
    expect(Math.abs(sum / count / MEAN_MS - mean)).toBeLessThan(4 * error);
    if (median !== null)
      expect(Math.abs(quantile(histogram, 0.5) / MEAN_MS - median)).toBeLessThan(6 * error);
  });
});

describe('GT K-3g: a replica that applies one write after the other', PATIENT, () => {
  const WRITES = isLong ? 400_000 : 60_000;
  const THINK_MS = [20, 50, 100];
  type Counts = { writes: number; refused: number; reads: Record<string, number[]> };

  /** Writes 80 times a second, and now and then reads from the replica a while after an acknowledgement. */
  const caller = tinyKind({
    boot: (ctx: Context) => {
      ctx.setTimer('write', 0);
      return { writes: 0, refused: 0, reads: {} } satisfies Counts;
    },
    onTimer: (ctx: Context, state: Counts, { name, data }) => {
      if (name === 'read') {
        const { key } = data as { key: number };
        ctx.call('db2', 'read', { key }, { data });
        return;
      }
      ctx.call('db1', 'write', { key: state.writes % 5_000, value: ++state.writes });
      if (state.writes < WRITES)
        ctx.setTimer('write', ctx.sample('gap', { name: 'exponential', mean: 12_500, cv: 1 }));
    },
    onOutcome: (ctx: Context, state: Counts, { type, answer, data, status }: CallEnd) => {
      const { value, version } = answer as ReplicaAnswer;
      if (!isGood(status)) state.refused++;
      if (type === 'read') {
        const { thinkMs, atLeast } = data as { thinkMs: number; atLeast: number };
        (state.reads[String(thinkMs)] ??= []).push(version < atLeast ? 1 : 0);
      } else if (value % 7 === 0)
        for (const thinkMs of THINK_MS)
          ctx.setTimer('read', thinkMs * MS, { thinkMs, atLeast: version, key: (value - 1) % 5_000 });
    },
  });
  let made: Simulation | null = null;
  /** All tests look at the same run. */
  const run = (): Simulation =>
    (made ??= runGroup(
      { databases: 2, caller, each: { db2: { applyTimeMs: 10, applyShape: 'exponential' } }, options: FAST },
      [],
      WRITES * 12.5 + 20_000,
    ));
  /**
   * Four standard errors of the mean time in an M/M/1 queue at a load of .8: GT 0.2 has 3 % for 140,000 customers.
   */
  const bound = Math.max(0.03, 4 * 0.03 * Math.sqrt(140_000 / WRITES));

  it('lags by 50 ms on average, and by 230 ms in one case of a hundred', () => {
    const lag = histogramOf(run(), 'db2.lagMs');
    expect(lag.count).toBe(WRITES);
    expect(Math.abs(lag.sum / lag.count / 50 - 1)).toBeLessThan(bound);
    expect(Math.abs(quantile(lag, 0.99) / 230.3 - 1)).toBeLessThan(2 * bound);
  });

  it.each(THINK_MS)('is stale after %i ms with a chance of exp(−20 t)', (thinkMs) => {
    const state = nodeIn(run(), 'source').state as Counts;
    const reads = state.reads[String(thinkMs)];
    expect(state.refused).toBe(0);
    const share = reads.reduce((sum, one) => sum + one, 0) / reads.length;
    const expected = Math.exp(-0.02 * thinkMs);
    expect(reads.length).toBeGreaterThan(WRITES / 8);
    expect(Math.abs(share / expected - 1)).toBeLessThan(2 * bound);
  });
});

describe('GT K-3h: reading one’s own writes', PATIENT, () => {
  /** Reads of what the same client had written, and those that did not find it, while replicas lag by 50 ms. */
  function missed(router: GroupParts['router']): { reads: number; missed: number } {
    const sim = runGroup(
      {
        databases: 2,
        replica: { applyTimeMs: 10, applyShape: 'exponential' },
        router,
        source: { ratePerSec: 160, writeRatio: 0.5, clients: 4, keys: 4 },
        options: FAST,
      },
      [],
      60_000,
    );
    const count = (name: string): number =>
      sim.world.metrics.counters[sim.model.catalog.places.get(`app.${name}`)?.index ?? -1];
    return { reads: count('ownReads'), missed: count('ownWritesMissed') };
  }

  it('never fails with a token, or from the primary for as long as a replica may lag', () => {
    for (const ownWrites of ['token', 'pinned']) {
      const { reads, missed: none } = missed({ ownWrites, pinMs: 1_000 });
      expect(reads).toBeGreaterThan(4_000);
      expect(none).toBe(0);
    }
  });

  it('fails without when the client is back before the replica has the write', () => {
    const { reads, missed: some } = missed({});
    // Each client writes each key 5 times a second, and a lag longer than t has a chance of exp(−20 t): 5 / (5 + 20).
    expect(Math.abs(some / reads - 0.2)).toBeLessThan(0.04);
  });
});

describe('GT 14.3: what a crash of the primary loses', PATIENT, () => {
  const RUNS = 80;
  const RATE = 80;

  /** Writes that db1 has acknowledged and db2 does not have, over crashes at evenly spread moments. */
  function lost(shipEveryMs: number, latencyMs: number, cut: boolean): { mean: number; error: number } {
    const counts = Array.from({ length: RUNS }, (_, i) => {
      const crashMs = 1_000 + (Math.max(shipEveryMs, 100) * (i + 0.5)) / RUNS;
      const inputs = [...(cut ? [at(crashMs, 'cut', 'db1->db2')] : []), at(crashMs, 'crash', 'db1')];
      const sim = runGroup(
        {
          seed: i + 1,
          databases: 2,
          replica: { shipEveryMs },
          source: { ratePerSec: RATE },
          links: (ids) => [
            ...mesh(ids).filter(({ from }) => from !== 'db1'),
            tinyLink('db1', 'db2', { latencyMs }),
            tinyLink('db1', 'source'),
          ],
          options: FAST,
        },
        inputs,
        crashMs + 500,
      );
      const { durable } = replicaIn(sim, 'db1');
      return durable.acknowledged - logOf(sim, 'db2').length;
    });
    const mean = counts.reduce((sum, one) => sum + one, 0) / RUNS;
    // Each is a Poisson number.
    return { mean, error: Math.sqrt(mean / RUNS) };
  }

  it('is what was not sent: the write rate times half the time between two shipments', () => {
    const { mean, error } = lost(400, 0, false);
    expect(Math.abs(mean - (RATE * 0.4) / 2)).toBeLessThan(4 * error);
  });

  it('and with a cut link what was on its way: the write rate times the lag, 4 of 80 a second for 50 ms', () => {
    const { mean, error } = lost(0, 50, true);
    expect(Math.abs(mean - 4)).toBeLessThan(4 * error);
    expect(lost(0, 50, false).mean).toBe(0);
  });
});
