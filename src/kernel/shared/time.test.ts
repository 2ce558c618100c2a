// @quick
import { describe, expect, it } from 'vitest';
import { US_PER_MS, US_PER_S, formatDuration } from './time';

describe('formatDuration', () => {
  it.each([
    [0, '0 µs'],
    [250, '250 µs'],
    [999, '999 µs'],
    [1000, '1 ms'],
    [1234, '1.23 ms'],
    [9994, '9.99 ms'],
    [12_345, '12.3 ms'],
    [80_000, '80 ms'],
    [999_900, '999.9 ms'],
    [1_000_000, '1 s'],
    [1_500_000, '1.5 s'],
    [61_234_567, '61.235 s'],
    [-250, '-250 µs'],
    [-1500, '-1.5 ms'],
    [-2_000_000, '-2 s'],
  ])('writes %d µs as %j', (us, text) => {
    expect(formatDuration(us)).toBe(text);
  });

  it('has its units', () => {
    expect([US_PER_MS, US_PER_S]).toEqual([1000, 1_000_000]);
  });
});
