import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { formatNumber, readNumber, steppedNumber } from './numbers';

const RANGES = {
  ratio: { name: 'load', unit: 'ratio', from: 0.001, to: 1 },
  ms: { name: 'timeout', unit: 'ms', from: 0.1, to: 3_600_000 },
  factor: { name: 'spike', unit: 'factor', from: 1.5, to: 100 },
  count: { name: 'queue', unit: 'count', from: 0, to: 100_000 },
  perSec: { name: 'traffic', unit: 'perSec', from: 0.1, to: 2000 },
} as const;

it.each([
  ['ratio', 0.6, '35', 0.35],
  ['ratio', 0.6, ' 35% ', 0.35],
  ['ratio', 0.6, '0,5', 0.005],
  ['ratio', undefined, '0.35', 0.35],
  ['ms', 600, '1,5 s', 1500],
  ['ms', 1200, '1500ms', 1500],
  ['ms', 1200, '10', 10_000],
  ['ms', 600, '10', 10],
  ['ms', undefined, '10', 10],
  ['ms', 600, '5 min', 300_000],
  ['factor', 20, 'x3', 3],
  ['perSec', 40, '100 rps', 100],
  ['count', 6, '10k', 10_000],
] as const)('reads a %s that shows %s and gets “%s” as %s', (unit, shown, text, value) => {
  expect(readNumber(RANGES[unit], text, { shown })).toEqual({ ok: true, value });
});

it.each(Object.values(RANGES))(
  'steps a $unit through values that it reads back, in both directions',
  (range) => {
    for (const direction of [1, -1] as const) {
      const [first, last] = direction > 0 ? [range.from, range.to] : [range.to, range.from];
      let value: number = first;
      for (let steps = 0; steps < 200 && value !== last; steps++) {
        const next = steppedNumber(range, value, direction);
        expect(Math.sign(next - value)).toBe(direction);
        expect(readNumber(range, formatNumber(range.unit, next), { shown: value })).toEqual({
          ok: true,
          value: next,
        });
        value = next;
      }
      expect(value).toBe(last);
    }
  },
);

it('answers any text with a value in the range, or with one sentence that names the range', async () => {
  const text = fc.string({ unit: fc.constantFrom(...'0123456789 .,%-msex×/∞'.split('')), maxLength: 8 });
  await fc.assert(
    fc.property(fc.constantFrom(...Object.values(RANGES)), text, (range, typed) => {
      const read = readNumber(range, typed, { shown: range.to });
      if (read.ok) expect(read.value >= range.from && read.value <= range.to).toBe(true);
      else expect(read.problem).toMatch(/^The \w+ must be .*from .+ to .+, not .+\.$/);
    }),
    { seed: 1, numRuns: 2000 },
  );
});
