// @quick
import { describe, expect, it } from 'vitest';
import { changeLimits, createLimit, learn, letsIn, type LimitSettings } from './index';

const MS = 1000;
const aimd: LimitSettings = { algorithm: 'aimd', least: 2, most: 50, slowAfterUs: 100 * MS };
const gradient: LimitSettings = { ...aimd, algorithm: 'gradient' };

/**
 * A server with this many workers and 100 ms per request, and as much traffic as the limit allows. Requests without a
 * free worker wait, so a request takes 100 ms × inside / workers.
 * @returns the limit after some seconds
 */
function settle(
  settings: LimitSettings,
  workers: number,
  seconds: number,
  limit = createLimit(settings, 0),
  fromMs = 0,
): number {
  for (let ms = fromMs; ms < fromMs + seconds * 1000; ms += 100 / workers) {
    const inside = Math.floor(limit.value);
    learn(limit, settings, ms * MS, 100 * MS * Math.max(1, inside / workers), inside, true);
  }
  return limit.value;
}

describe('an adaptive limit', () => {
  it('lets in as many as it says, in whole requests', () => {
    const limit = { ...createLimit(aimd, 0), value: 2.9 };
    expect([1, 2].map((inside) => letsIn(limit, inside))).toEqual([true, false]);
  });

  it('[CL1] stays between its bounds, also when they change', () => {
    const limit = createLimit(aimd, 0);
    expect(limit.value).toBe(2);
    for (let n = 0; n < 9; n++) learn(limit, aimd, n, 101 * MS, 2, true);
    expect(limit.value).toBe(2);
    changeLimits(limit, { ...aimd, least: 7 });
    expect(limit.value).toBe(7);
    expect(settle({ ...aimd, most: 9, slowAfterUs: 1e9 }, 1, 60)).toBe(9);
  });

  it.each([aimd, gradient])('[CL2] does not grow while it is not needed: $algorithm', (settings) => {
    const limit = { ...createLimit(settings, 0), value: 20 };
    for (let n = 0; n < 1000; n++) learn(limit, settings, n * 10 * MS, 50 * MS, 9, true);
    expect(limit.value).toBe(20);
    for (let n = 1000; n < 2000; n++) learn(limit, settings, n * 10 * MS, 50 * MS, 10, true);
    expect(limit.value).toBeGreaterThan(20);
  });

  it('[CL3] adds one for a round of good requests, and takes a tenth for a slow one or one without an answer', () => {
    const limit = { ...createLimit(aimd, 0), value: 10 };
    for (let n = 0; n < 10; n++) learn(limit, aimd, n, 50 * MS, 10, true);
    expect(limit.value).toBeCloseTo(11, 0);
    const { value } = limit;
    learn(limit, aimd, 11, 101 * MS, 10, true);
    learn(limit, aimd, 12, 1 * MS, 10, false);
    expect(limit.value).toBeCloseTo(value * 0.81, 9);
  });

  it('[CL4] finds the number of workers, with some room for a queue, and finds it again when there are fewer', () => {
    const limit = createLimit(gradient, 0);
    const many = settle(gradient, 20, 60, limit);
    expect(many).toBeGreaterThan(20);
    expect(many).toBeLessThan(30);
    const few = settle(gradient, 5, 30, limit, 60_000);
    expect(few).toBeGreaterThan(5);
    expect(few).toBeLessThan(12);
  });

  it('[CL5] takes a shorter time for usual soon, and a longer one only after minutes', () => {
    const limit = createLimit(gradient, 0);
    const feed = (fromSec: number, seconds: number, ms: number): number => {
      for (let n = 0; n < seconds * 100; n++)
        learn(limit, gradient, (fromSec * 100 + n) * 10 * MS, ms * MS, 1, true);
      return limit.usualUs / MS;
    };
    expect(feed(0, 10, 100)).toBe(100);
    expect(feed(10, 10, 200)).toBeLessThan(110);
    expect(feed(20, 10, 50)).toBeLessThan(51);
  });
});
