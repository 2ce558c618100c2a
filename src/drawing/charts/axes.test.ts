/** The y axes while a run plays. */
import { describe, expect, it } from 'vitest';
import { freePlays } from '../../labs/testing/free-play';
import { everyNth } from '../../kernel/testing/effort';
import { fitAxis, nextAxis, withFixedAxis, type ShownAxis } from './axes';
import type { Chart, Frame } from './chart';
import { chartsOverTime, labs, playFreely, playStep, type ShownRow } from './testing/playback';

function expectWithinAxes(rows: readonly ShownRow[]): void {
  for (const { id, series, top, row } of chartsOverTime(rows).flat())
    expect(fitAxis(series, row.frame.range, 0).peak, `${id} at ${row.atUs}`).toBeLessThanOrEqual(top);
}

/** The changes of an axis that depends on the data, while its chart plots the same thing. */
function rescalesOf(rows: readonly ShownRow[]) {
  return chartsOverTime(rows).map((charts) =>
    charts.flatMap(({ id, title, top, peak, row }, i) => {
      const before = charts[Math.max(0, i - 1)];
      const isRescale = before.title === title && before.top !== top && peak !== undefined;
      return isRescale ? { id, from: before.top, to: top, ms: row.ms } : [];
    }),
  );
}

describe.each(everyNth(labs, 4))('the axes of $id', async (one) => {
  const { lab, lesson } = one;

  it.runIf(lesson).each([0, 1, 2])('are fixed from the press of step %i to its outcome', (index) => {
    const rows = lesson ? playStep(lab, lesson, index) : [];
    expect(rescalesOf(rows).flat()).toEqual([]);
    expectWithinAxes(rows);
  });

  it.each((await freePlays(lab, [2, 5], 1)).map((inputs) => ({ inputs })))(
    'grow at least threefold, and do not swing, after $inputs',
    ({ inputs }) => {
      const rows = playFreely(one, inputs, 30_000_000, 1);
      expectWithinAxes(rows);
      for (const rescales of rescalesOf(rows))
        for (const [i, { id, from, to, ms }] of rescales.entries()) {
          if (to > from) expect(to / from, id).toBeGreaterThan(2.999);
          else expect(ms - (rescales[i - 1]?.ms ?? 0), id).toBeGreaterThanOrEqual(5_000);
        }
    },
  );
});

describe('an axis', () => {
  const range = { fromUs: 0, toUs: 10 };
  const frame: Frame = { range, playheadUs: 9, faults: [] };
  function chartOf(...values: number[]): Chart {
    const series = [{ id: 'own', ink: 'acc', points: values.map((value, us) => ({ us, value })) } as const];
    const texts = { id: 'own', title: 'Own', subtitle: '', help: '', formatTop: String };
    return { ...texts, readings: [], series, table: { unit: '', columns: [] }, ...fitAxis(series, range, 4) };
  }
  function topsOf(...rows: [peak: number, nowMs: number][]): number[] {
    let shown: ShownAxis | undefined;
    return rows.map(([peak, nowMs]) => {
      const { top, lowSinceMs } = nextAxis(chartOf(peak), frame, shown, nowMs);
      shown = { chart: { ...chartOf(peak), top }, frame, lowSinceMs };
      return top;
    });
  }

  it('shrinks only after five seconds of low data', () => {
    expect(topsOf([900, 0], [10, 1_000], [300, 2_000], [10, 3_000], [10, 7_900], [10, 8_000])).toEqual([
      1_000, 1_000, 1_000, 1_000, 1_000, 15,
    ]);
  });

  it('cuts off an incomplete window in a step, and never complete data', () => {
    const fixed = [chartOf(90)];
    const shown = (paleFromUs: number): Chart | null =>
      withFixedAxis({ ...chartOf(50, 500), paleFromUs }, frame, fixed);
    expect([shown(1)?.top, shown(1)?.series[0]?.points[1]?.value, shown(2)]).toEqual([100, 100, null]);
  });
});
