// @quick
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { backoffUs, type Backoff, type BackoffSettings } from './index';

const MS = 1000;
const backoffs: readonly Backoff[] = [
  'immediate',
  'fixed',
  'exponential',
  'fullJitter',
  'equalJitter',
  'decorrelatedJitter',
];

const settings = (backoff: Backoff, more: Partial<BackoffSettings> = {}): BackoffSettings => ({
  backoff,
  baseUs: 5 * MS,
  capUs: 2000 * MS,
  ...more,
});

/** Waits in ms after attempts 1, 2, …, all with the same random number. */
function waits(backoff: Backoff, probability: number, count: number): number[] {
  const all: number[] = [];
  let previousUs = 0;
  for (let failed = 1; failed <= count; failed++) {
    previousUs = backoffUs(settings(backoff), failed, previousUs, () => probability);
    all.push(previousUs / MS);
  }
  return all;
}

describe('backoff', () => {
  it('[RT1] without jitter: nothing, the base, or its doubles up to the cap', () => {
    expect(waits('immediate', 0.5, 3)).toEqual([0, 0, 0]);
    expect(waits('fixed', 0.5, 3)).toEqual([5, 5, 5]);
    expect(waits('exponential', 0.5, 10)).toEqual([5, 10, 20, 40, 80, 160, 320, 640, 1280, 2000]);
  });

  it.each<[Backoff, number[], number[]]>([
    ['fullJitter', [0, 0, 0, 0], [2.5, 5, 10, 20]],
    ['equalJitter', [2.5, 5, 10, 20], [3.75, 7.5, 15, 30]],
    // From 5 ms to 15 ms, then to three times the last wait.
    ['decorrelatedJitter', [5, 5, 5, 5], [10, 17.5, 28.75, 45.625]],
  ])('[RT1] %s: with no chance and with half of it', (backoff, least, half) => {
    expect(waits(backoff, 0, 4)).toEqual(least);
    expect(waits(backoff, 0.5, 4)).toEqual(half);
  });

  it('[RT2] no wait is negative, broken, or beyond the cap', async () => {
    const any = fc.record({
      backoff: fc.constantFrom(...backoffs),
      baseUs: fc.nat(10_000_000),
      capUs: fc.nat(10_000_000),
      failed: fc.integer({ min: 1, max: 200 }),
      previousUs: fc.nat(10_000_000),
      probability: fc.double({ min: 0, max: 1, maxExcluded: true, noNaN: true }),
    });
    await fc.assert(
      fc.property(any, ({ failed, previousUs, probability, ...one }) => {
        const us = backoffUs(one, failed, previousUs, () => probability);
        expect(Number.isInteger(us)).toBe(true);
        expect(us).toBeGreaterThanOrEqual(0);
        expect(us).toBeLessThanOrEqual(one.capUs);
      }),
    );
  });

  it('[RT1] asks for chance only where there is jitter', () => {
    for (const backoff of backoffs) {
      let asked = 0;
      backoffUs(settings(backoff), 2, 0, () => {
        asked++;
        return 0.3;
      });
      expect(asked).toBe(backoff.endsWith('Jitter') ? 1 : 0);
    }
  });
});
