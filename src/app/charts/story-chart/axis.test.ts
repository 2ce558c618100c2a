import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { axisFor, canShow, fittedAxis, steppingAxis, type Axis, type AxisNeeds } from './axis';
import { pixelOf } from '../time-axis';

const SEC = 1_000_000;
const usual: AxisNeeds = { playheadUs: 0, headUs: 0, width: 960, speed: 1, perSec: 40 };

describe('the axis', () => {
  it('shows 24 s in columns that hold four requests or more', () => {
    const widths = [60, 40, 15, 2].map((perSec) => axisFor({ ...usual, perSec }, null));
    expect(widths.map(({ columnUs }) => columnUs)).toEqual([200_000, 200_000, 300_000, 500_000]);
    for (const { fromUs, toUs } of widths) expect([fromUs, toUs]).toEqual([0, 24 * SEC]);
  });

  it('shows less time where there is little room', () => {
    const { fromUs, toUs, columnUs } = axisFor({ ...usual, width: 248 }, null);
    expect([fromUs, toUs, columnUs]).toEqual([0, 41 * 200_000, 200_000]);
  });

  it('shows more time of a fast run', () => {
    const { toUs, columnUs } = axisFor({ ...usual, speed: 100 }, null);
    expect([toUs, columnUs]).toEqual([24 * 50 * SEC, 200_000 * 50]);
  });

  it('stands still until the playhead comes near its end, and then moves on by whole columns', () => {
    let axis: Axis | null = null;
    const moves: number[] = [];
    for (let us = 0; us < 60 * SEC; us += 100_000) {
      const next = axisFor({ ...usual, playheadUs: us, headUs: us }, axis);
      if (next !== axis) moves.push(us / SEC);
      axis = next;
    }
    expect(moves[0]).toBe(0);
    expect(moves[1]).toBeCloseTo(21.4);
    for (let i = 2; i < moves.length; i++)
      expect((moves[i] ?? 0) - (moves[i - 1] ?? 0)).toBeGreaterThanOrEqual(3);
  });

  it('has the playhead inside, wherever it jumps', () => {
    const jumps = fc.array(fc.tuple(fc.nat(600 * SEC), fc.integer({ min: 20, max: 2_000 })), {
      maxLength: 20,
    });
    fc.assert(
      fc.property(jumps, (list) => {
        let axis: Axis | null = null;
        for (const [playheadUs, width] of list) {
          axis = axisFor({ ...usual, playheadUs, headUs: 600 * SEC, width }, axis);
          const x = pixelOf(axis, width, playheadUs);
          expect(x).toBeGreaterThanOrEqual(0);
          expect(x).toBeLessThanOrEqual(width);
          expect(axis.fromUs % axis.columnUs).toBe(0);
        }
      }),
    );
  });

  it('a column keeps its width while it holds about as many requests', () => {
    const before = axisFor({ ...usual, perSec: 21 }, null);
    expect(before.columnUs).toBe(200_000);
    expect(axisFor({ ...usual, perSec: 18 }, before)).toBe(before);
    expect(axisFor({ ...usual, perSec: 14 }, before).columnUs).toBe(300_000);
  });
});

it('the axis of a link is shown only where it is whole, has room and holds the playhead', () => {
  const axis = axisFor({ ...usual, playheadUs: 30 * SEC }, null);
  const here = { playheadUs: 30 * SEC, width: usual.width };
  expect(canShow(axis, here)).toBe(true);
  expect(canShow(axis, { ...here, width: 248 })).toBe(false);
  expect(canShow(axis, { ...here, playheadUs: 0 })).toBe(false);
  for (const flaw of [{ columnUs: 0 }, { columnUs: 1 }, { fromUs: axis.fromUs + 1 }, { toUs: 0 }])
    expect(canShow({ ...axis, ...flaw }, here)).toBe(false);
});

it('a run in slow motion is shown over six seconds', () => {
  expect(axisFor({ ...usual, speed: 0.2, perSec: 6 }, null)).toEqual({
    fromUs: 0,
    toUs: 6_000_000,
    columnUs: 200_000,
  });
});

it.each([200, 600])('a fitted axis of %i px ends soon after its time, and grows with the run', (width) => {
  for (const untilUs of [1_899_000, 12_100_000]) {
    const axis = fittedAxis(untilUs, { headUs: 0, width });
    expect(axis.toUs).toBeGreaterThan(untilUs);
    expect(axis.toUs).toBeLessThan(1.1 * untilUs);
    expect(fittedAxis(untilUs, { headUs: untilUs, width })).toEqual(axis);
    expect(fittedAxis(untilUs, { headUs: 60e6, width }).toUs).toBeGreaterThanOrEqual(60e6);
  }
});

it('while stepping, the axis is short and has the last steps before the playhead', () => {
  for (const us of [0, 416_000, 1_242_000, 59_999_999]) {
    const { fromUs, toUs } = steppingAxis(us);
    expect(toUs - fromUs).toBeLessThan(SEC);
    expect(fromUs).toBeLessThanOrEqual(Math.max(0, us - 400_000));
    expect(toUs).toBeGreaterThan(us);
  }
});
