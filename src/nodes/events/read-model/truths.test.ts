/**
 * Compares the delay of a read model with queueing theory: GT ES-2.
 * Source of ES-2: computed. With long intervals between polls, events also queue for one another, which is tested
 * too.
 */
import { describe, expect, it } from 'vitest';
import { follow } from '../testing/following';
import { expectTruth } from '../../testing/truth';

const BUSY = { timeout: 120_000 };
const EVENTS = 40_000;

/** Mean, median and 90 % quantile of the time in the queue M/M/1, in service times. */
function exponential(load: number): Readonly<Record<'mean' | 'p50' | 'p90', number>> {
  const mean = 1 / (1 - load);
  return { mean, p50: Math.LN2 * mean, p90: Math.LN10 * mean };
}

/** The same mean for M/D/1. */
function constant(load: number): number {
  return 1 + load / (2 * (1 - load));
}

describe('GT ES-2: a read model is as late as its queue is long', BUSY, () => {
  it('M/M/1 at load 0.5', () => {
    const lag = follow({ events: EVENTS, rate: 0.5, shape: 'exponential' });
    expectTruth(lag, 0.03, exponential(0.5));
  });

  it('M/D/1 at load 0.5', () => {
    expectTruth(follow({ events: EVENTS, rate: 0.5, shape: 'constant' }), 0.03, { mean: constant(0.5) });
  });

  it('a bus that asks every service time adds half of that', () => {
    const polled = follow({ events: EVENTS, rate: 0.5, shape: 'constant', pollEvery: 1 });
    expectTruth(polled, 0.03, { mean: constant(0.5) + 0.5 });
  });

  it('a bus that asks seldom adds more: events that come together queue for one another', () => {
    const [rate, pollEvery] = [0.5, 40];
    const { estimates } = follow({ events: EVENTS, rate, shape: 'constant', pollEvery });
    // Half an interval until the next poll, and on average half of the work of an interval before the event itself.
    const expected = pollEvery / 2 + (rate * pollEvery) / 2 + 1;
    expect(Math.abs(estimates.mean.value / expected - 1)).toBeLessThan(0.03);
    expect(estimates.mean.value).toBeGreaterThan((constant(rate) + pollEvery / 2) * 1.3);
  });
});

const LONG = { timeout: 600_000 };

describe('GT ES-2: at higher load @long', LONG, () => {
  it.each([0.7, 0.8])('M/M/1 and M/D/1 at load %d', (rate) => {
    const events = 1_000_000;
    expectTruth(follow({ events, rate, shape: 'exponential' }), 0.03, exponential(rate));
    expectTruth(follow({ events, rate, shape: 'constant' }), 0.03, { mean: constant(rate) });
  });

  it.each([0.25, 0.5, 1])('a bus that asks every %d service times adds half of that', (pollEvery) => {
    const polled = follow({ events: 300_000, rate: 0.7, shape: 'exponential', pollEvery });
    expectTruth(polled, 0.03, { mean: exponential(0.7).mean + pollEvery / 2 });
  });
});
