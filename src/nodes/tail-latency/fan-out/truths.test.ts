// @slow
/**
 * GT T-1 to T-7, fork-join (2.6) and the point at which hedging tips over. Times are in units of the mean service
 * time. Each number must be met within its tolerance, or four standard errors where so many samples do not tell more.
 * Sources:
 * - T-1, T-2: computed; two published in Dean and Barroso, *The Tail at Scale*, Communications of the ACM 56, 2013.
 * - T-3, T-4 to T-7: computed.
 * - 2.6: two queues published in Flatto and Hahn, *Two Parallel Queues Created by Arrivals with Two Demands I*, SIAM J.
 *   Appl. Math. 44, 1984; the rest by an independent simulation.
 */
import { describe, expect, it } from 'vitest';
import { isLong } from '../../../kernel/testing/effort';
import { fanOut, type Fanned, type Tree } from '../testing/fanning-out';
import { expectTruth } from '../../testing/truth';

const PATIENT = { timeout: 60_000 };

describe('GT T-1, T-2: one slow leaf is enough', () => {
  it.each([
    [10, 0.01, 0.09562, 20_000],
    [50, 0.01, 0.395, 5_000],
    [100, 0.01, 0.63397, 5_000],
    ...(isLong ? [[2000, 0.0001, 0.18128, 300]] : []),
  ])('%i leaves, each slow with chance %f', PATIENT, (parts, slowRatio, wholeSlow, requests) => {
    const leaf = { serviceShape: 'constant', slowRatio, slowMs: 1_500 };
    const run = fanOut({ requests, rate: 0.05, longerThan: 100, root: { parts }, leaf });
    expectTruth(run, 0.01, { wholeSlow, partSlow: slowRatio });
  });
});

describe('GT T-3: the longest of n exponential times', () => {
  it.each([
    [10, 2.92897, 2.7036, 6.9032, 30_000],
    [100, 5.18738, 4.9751, 9.2054, 4_000],
    ...(isLong ? [[1000, 7.48547, 7.2746, 11.508, 400]] : []),
  ])('n = %i', PATIENT, (parts, whole, wholeP50, wholeP99, requests) => {
    expectTruth(fanOut({ requests, rate: 0.2, leaves: 3, root: { parts } }), 0.01, {
      whole,
      wholeP50,
      wholeP99,
      part: 1,
    });
  });
});

/** A hedge after so many units; the copy goes to the other of two leaves, and nobody queues. */
function hedged(delay: number, leaf: Tree['leaf'], requests = 1_000): Fanned {
  const root = { parts: 100, replicas: 2, hedge: true, hedgeDelayMs: delay * 10, cancels: false };
  return fanOut({ requests, rate: 0.3, leaves: 2, root, leaf });
}

describe('GT T-4 to T-6: hedging an idle system', () => {
  it.each([
    ['p95', 2.9957, { part: 0.975, copies: 0.05, partP99: 3.8005, partP999: 4.9517 }],
    ['p90', 2.3026, { part: 0.95, copies: 0.1, partP99: 3.4539 }],
    ['p99', 4.6052, { partP999: 5.7565, copies: 0.01 }],
    ['0', 0, { part: 0.5, copies: 1, partP99: 2.3026 }],
  ])('exponential, after %s', PATIENT, (_name, delay, truths) => {
    expectTruth(hedged(delay, {}), 0.02, truths);
  });

  it.each([
    [1, 2.781, { part: 0.9596, partP99: 3.642, partP999: 4.868 }],
    [2, 3.604, { part: 0.857, partP99: 4.5, partP999: 6.76 }],
  ])('lognormal of cv %i, after p95', PATIENT, (serviceCv, delay, truths) => {
    expectTruth(hedged(delay, { serviceShape: 'lognormal', serviceCv }), 0.02, { ...truths, copies: 0.05 });
  });
});

it('GT T-7: one in a hundred takes a hundred times as long, hedged after twice the usual', PATIENT, () => {
  const leaf = { serviceShape: 'constant', slowRatio: 0.01, slowMs: 1_000 };
  const tree = { requests: 3_000, rate: 0.05, leaves: 2, longerThan: 50, leaf };
  const plain = fanOut({ ...tree, requests: 1_000, root: { parts: 100 } });
  expectTruth(plain, 0.01, { wholeSlow: 0.634, partP999: 100 });
  const root = { parts: 100, replicas: 2, hedge: true, hedgeDelayMs: 20, cancels: false };
  const run = fanOut({ ...tree, root });
  expectTruth(run, 0.01, { copies: 0.01, partSlow: 1e-4, partP999: 3, wholeSlow: 0.00995 });
});

describe('GT 2.6: fork-join, all n queues fed by the same arrivals', () => {
  it.each([
    [2, 0.5, 2.875, null, 40_000],
    [2, 0.8, 7, null, 60_000],
    [4, 0.5, 3.839, 11.88, 40_000],
    [10, 0.5, 5.175, 13.64, 15_000],
    [10, 0.8, 12.1, null, 30_000],
    [32, 0.5, 6.89, 15.79, 5_000],
    [100, 0.5, 8.538, 18.07, 1_500],
  ])('n = %i, ρ = %f', PATIENT, (leaves, rate, whole, wholeP99, requests) => {
    const run = fanOut({ requests, rate, leaves, root: { parts: leaves }, leaf: { workers: 1 } });
    expectTruth(run, 0.01, { whole, ...(wholeP99 !== null && { wholeP99 }) });
  });
});

const LONG = { timeout: 600_000 };

describe('GT 2.6: the rest of the table @long', LONG, () => {
  it.each([
    [2, 0.9, 13.875, null, 400_000],
    [4, 0.8, 9.142, 29.39, 200_000],
    [4, 0.9, 18.02, 57.99, 400_000],
    [10, 0.8, 12.1, 33.84, 100_000],
    [10, 0.9, 23.8, 67.5, 200_000],
    [32, 0.8, 15.84, 39.1, 40_000],
    [32, 0.9, 31, 78.5, 250_000],
    [100, 0.8, 19.27, 43.4, 15_000],
  ])('n = %i, ρ = %f', (leaves, rate, whole, wholeP99, requests) => {
    const run = fanOut({ requests, rate, leaves, root: { parts: leaves }, leaf: { workers: 1 } });
    expectTruth(run, rate > 0.8 ? 0.02 : 0.01, { whole, ...(wholeP99 !== null && { wholeP99 }) });
  });
});

describe('hedging tips over: ten leaves, one drawn at random for each request, ρ = .7', () => {
  /** A heavy request is heavy for every leaf, and a request that has begun is finished. */
  const leaf = { workers: 1, serviceShape: 'constant', finishesBegun: true };
  const ten = (root: Tree['root'], requests = 50_000): Fanned =>
    fanOut({
      requests,
      rate: 7,
      leaves: 10,
      leaf,
      root: { parts: 1, replicas: 10, workShape: 'exponential', ...root },
    });
  const grows = ({ atLeaf }: Fanned): boolean => atLeaf[19] > 1.5 * atLeaf[9] && atLeaf[9] > 1.5 * atLeaf[4];

  it('at the unloaded p95 without cancelling it does not settle; with it p99 falls', PATIENT, () => {
    const hedge = { hedge: true, hedgeDelayMs: 29.957 };
    const plain = ten({});
    expectTruth(plain, 0.03, { whole: 3.3333, wholeP99: 15.35 });
    const cancelled = ten(hedge);
    expect(grows(cancelled)).toBe(false);
    expectTruth(cancelled, 0.05, { wholeP99: 12 });
    const kept = ten({ ...hedge, cancels: false }, 15_000);
    expect(kept.estimates.copies.value).toBeGreaterThan(0.8);
    expect(grows(kept)).toBe(true);
  });

  it('at p50 without cancelling the load is beyond all capacity', PATIENT, () => {
    const run = ten({ hedge: true, hedgeDelayMs: 6.931, cancels: false }, 15_000);
    expect(grows(run)).toBe(true);
  });

  it('a delay that follows the percentile settles, even so', PATIENT, () => {
    const run = ten({ hedge: true, hedgeBy: 'percentile', hedgeDelayMs: 29.957, cancels: false });
    expect(grows(run)).toBe(false);
    expectTruth(run, 0.1, { copies: 0.05 });
  });
});
