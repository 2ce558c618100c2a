/**
 * The three curves beside gRPC in `docs/reference/accuracy.md`, which has the real figures and their method. The long
 * tests take four times the sample, and print the figures.
 */
import { describe, expect, it } from 'vitest';
import type { ParamValues } from '../kernel/shared/params';
import { isLong, samples } from '../kernel/testing/effort';
import { measure, UNIT_MS } from '../nodes/testing/queueing';
import { runSketch, sketch, type Part } from '../nodes/testing/sketch';
import { expectTruth } from '../nodes/testing/truth';

const PATIENT = { timeout: 300_000 };
const seeds = (count: number) => Array.from({ length: samples(count) }, (_, i) => i + 1);
const mean = (values: number[]) => values.reduce((sum, value) => sum + value, 0) / values.length;

function report(name: string, ...figures: number[]): void {
  if (isLong) console.info(name, figures.map((figure) => figure.toPrecision(3)).join(' '));
}

/**
 * gRPC's rule on paper, for three attempts, `maxTokens` 10 and `tokenRatio` 0.1: the stationary Markov chain of the
 * balance between two calls, in tenths of a token.
 */
function throttled(errorRate: number): { failed: number; attempts: number } {
  let shares = Array.from({ length: 101 }, (_, balance) => Number(balance === 100));
  let [failed, attempts] = [0, 0];
  for (let call = 0; call < 5000; call++) {
    const next = shares.map(() => 0);
    [failed, attempts] = [0, 0];
    for (let [balance, share] of shares.entries())
      for (let attempt = 1; ; attempt++) {
        attempts += share;
        next[Math.min(100, balance + 1)] += share * (1 - errorRate);
        [balance, share] = [Math.max(0, balance - 10), share * errorRate];
        if (attempt < 3 && balance > 50) continue;
        next[balance] += share;
        failed += share;
        break;
      }
    shares = next;
  }
  return { failed, attempts };
}

describe('retry throttling', PATIENT, () => {
  it.each([0.05, 0.08, 0.09, 0.1, 0.2, 0.4])('at an error rate of %f, it follows the rule', (errorRate) => {
    const budget = { retryBudget: true, retryBudgetRule: 'successes', retryBudgetTokens: 10 };
    const retries = { retry: true, retryAttempts: 3, retryBackoff: 'immediate', ...budget };
    const system = sketch({
      clients: ['traffic-source', { to: 'server', ratePerSec: 1000 / UNIT_MS, arrivals: 'even', ...retries }],
      server: ['service', { serviceTimeMs: 0, serviceShape: 'constant', failureRatio: errorRate }],
    });
    const run = measure(system, 1, samples(2e5));
    const { failed, attempts } = throttled(errorRate);
    report(
      `${errorRate}`,
      100 * (1 - run.estimates.throughput.value),
      run.estimates.arrivals.value,
      100 * failed,
    );
    // From 20 % on no run sees a retry, so the attempts have no standard error.
    expectTruth(run, 1e-5, { arrivals: attempts, throughput: 1 - failed });
  });

  it('loses half its benefit between 8 and 9 % errors, as the real one does', () => {
    const benefitLeft = (p: number) => (p - throttled(p).failed) / (p - p ** 3);
    report('benefit left', benefitLeft(0.08), benefitLeft(0.09));
    expect(benefitLeft(0.08)).toBeGreaterThan(0.5);
    expect(benefitLeft(0.09)).toBeLessThan(0.5);
  });
});

describe('a retry storm after a stall of 2 s', PATIENT, () => {
  const shareDown = (load: number): number => {
    const retries = { timeoutMs: 1000, retry: true, retryAttempts: 3, retryBackoff: 'fullJitter' };
    const parts: Record<string, Part> = {
      clients: ['traffic-source', { to: 'api', ratePerSec: 20 * load, ...retries }],
      api: ['service', { workers: 1, serviceTimeMs: 50, serviceShape: 'constant', queueCapacity: 10_000 }],
    };
    const isDown = (seed: number) =>
      runSketch(parts, 37, ['5s..7s slow api 1000'], seed).mean('api.queueLength', 36.9, 37) >= 20;
    return mean(seeds(100).map(isDown).map(Number));
  };

  it.each([
    [0.2, false],
    [0.3, false],
    [0.4, true],
    [0.5, true],
    [0.8, true],
  ])('at a load of %f, most runs stay down: %s', (load, staysDown) => {
    const share = shareDown(load);
    report(`down at ${load}`, share);
    expect(share > 0.5).toBe(staysDown);
  });
});

describe('hedging through a round-robin balancer', PATIENT, () => {
  /** The mean latency and the p99, each averaged over runs of 120 s. */
  const latencies = (load: number, root: ParamValues): number[] => {
    const work = { workers: 1, serviceTimeMs: 50, serviceShape: 'lognormal', serviceCv: 0.5 };
    const parts: Record<string, Part> = {
      clients: ['traffic-source', { to: 'root', ratePerSec: (2000 * load) / 65, timeoutMs: 0 }],
      root: [
        'fan-out',
        { leaves: 'lb', parts: 1, replicas: 1, partTimeoutMs: 0, hedgeDelayMs: 150, ...root },
      ],
      lb: ['balancer', { servers: 'leaves', probes: false, dropsCancelled: true }],
      leaves: ['leaf', { ...work, slowRatio: 0.02, slowMs: 800, queueCapacity: 10_000 }, 2],
    };
    const runs = seeds(20).map((seed) => runSketch(parts, 120, [], seed, 0.2));
    const figures = [
      mean(runs.map((run) => run.mean('responseTimeMs'))),
      mean(runs.map((run) => run.quantile('responseTimeMs', 0.99))),
    ];
    report(`${JSON.stringify(root)} at ${load}`, ...figures);
    return figures;
  };

  it.each([
    [0.2, false],
    [0.4, false],
    [0.6, true],
    [0.85, true],
  ])(
    'at a load of %f, hedges help if work is cancelled; without that they collapse: %s',
    (load, collapses) => {
      const [plain] = latencies(load, { hedge: false });
      const [cancelled] = latencies(load, { hedge: true, cancels: true });
      const [ignored] = latencies(load, { hedge: true, cancels: false });
      expect(cancelled).toBeLessThan(plain);
      expect(ignored > 10 * plain).toBe(collapses);
    },
  );
});
