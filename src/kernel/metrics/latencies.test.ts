// @quick
import { expect, it } from 'vitest';
import { addClosed, createHistogram, quantile } from './histogram';
import { LATENCY_OF, latencyIndex, recordLatency } from './latencies';
import { closeWindows, createCatalog, createMetrics } from './metrics';

const S = 1_000_000;

/** Latencies from 1 ms to 1 s, evenly by rank. */
function run(seconds: number, perWindow: number) {
  const metrics = createMetrics(createCatalog(), 0, 1);
  for (let us = 0; us < seconds * S; us += 100_000) {
    for (let i = 1; i <= perWindow; i++)
      recordLatency(metrics.latencies, latencyIndex(0, LATENCY_OF.request), (1000 * i) / perWindow);
    closeWindows(metrics, us + 100_000);
  }
  const all = createHistogram();
  for (const { latencies } of metrics.fast) addClosed(all, latencies, latencyIndex(0, LATENCY_OF.request));
  return { all, numbers: metrics.fast.reduce((sum, { latencies }) => sum + latencies.length, 0) };
}

it('keeps every latency at 50,000 requests a second, in the room of its buckets [K-M9]', () => {
  const { all, numbers } = run(10, 5_000);
  expect(all.count).toBe(500_000);
  expect(Math.abs(quantile(all, 0.99) - 990)).toBeLessThan(9.9);
  // 0.2 ms to 1 s are less than 13 powers of two, with 64 buckets each.
  expect(numbers).toBeLessThan(100 * 13 * 64);
});

it('keeps every latency of two hours, in fewer than a thousand windows [K-M9]', () => {
  const { all, numbers } = run(7_200, 2);
  expect(all.count).toBe(144_000);
  // A window has six numbers, and one for each of the two buckets.
  expect(numbers).toBeLessThan(1_000 * 8);
});
