/** The default curve of every column with numbers. `node src/tools/sim.mjs compare <lab> --vary <number>` prints one. */
import { describe, expect, it } from 'vitest';
import { axesOf } from '../compare/shared/axes';
import type { Findings, Lead } from '../compare/shared/findings';
import { beats } from '../compare/shared/marks';
import { planOf } from '../compare/shared/plan';
import { columnsOf, describedLab, finishedCurve, onlyColumn } from '../compare/testing/compared';
import { everyNth, isLong } from '../kernel/testing/effort';
import { labsWithVariants, OTHER_SEEDS } from './testing/variants';

const plans = (await labsWithVariants()).map(({ id, lab, lesson }) => ({
  id,
  plan: planOf(describedLab(lab, lesson)),
}));
const curves = plans.flatMap(({ id, plan }) =>
  plan.comparison.situations.flatMap(({ id: situation, numbers }, index) =>
    numbers.length > 0 ? { id, plan, situation, index } : [],
  ),
);

/** The two values at which a lead is narrowest, and so most likely to be chance. */
function narrowestValues({ from, to, leaders, beaten }: Lead, points: Findings['counted']): number[] {
  const gap = (a: number, b: number): number => Math.abs(a - b) / Math.max(Math.abs(a), Math.abs(b));
  return points
    .filter(({ value }) => value >= from && value <= to)
    .map(({ value, column: { cells } }) => ({
      value,
      least: Math.min(...leaders.flatMap((a) => beaten.map((b) => gap(cells[a].mean, cells[b].mean)))),
    }))
    .sort((a, b) => a.least - b.least)
    .slice(0, 2)
    .map(({ value }) => value);
}

it('offers in every column only axes with several values within their range', () => {
  for (const { id, plan } of plans)
    for (const situation of plan.comparison.situations)
      for (const { id: over, values, from, to, value } of axesOf(plan, situation)) {
        const label = `${id} ${situation.id} ${over}`;
        expect(values.length, label).toBeGreaterThan(1);
        expect(
          values.filter((one) => !(one >= from && one <= to)),
          label,
        ).toEqual([]);
        expect(Number.isFinite(value), label).toBe(true);
      }
}, 120_000);

describe.each(everyNth(curves, Math.ceil(curves.length / 3)))(
  'the curve of $id in $situation',
  ({ plan, situation, index }) => {
    it(
      'has its cells at the marker, and a sentence that holds with twenty other seeds',
      { timeout: 900_000 },
      () => {
        const { marked, findings, figure } = finishedCurve(plan, { situation });
        expect(marked.column.cells).toEqual(columnsOf(onlyColumn(plan.comparison, index))[0].cells);
        const { leads, counted } = findings ?? expect.fail();
        expect(leads).not.toEqual([]);
        if (!isLong) return;
        const claimed = new Set(leads.flatMap((lead) => narrowestValues(lead, counted)));
        const other = planOf(plan.comparison, { seeds: OTHER_SEEDS });
        const { points } = finishedCurve(
          other,
          { situation },
          [...claimed].sort((a, b) => a - b),
        );
        const wrong = leads.flatMap(({ from, to, leaders, beaten }) =>
          points
            .filter(({ value }) => value >= from && value <= to)
            .flatMap(({ value, column: { cells } }) =>
              leaders.flatMap((a) =>
                beaten
                  .filter((b) => !beats(figure.better, cells[a].mean, cells[b].mean))
                  .map(
                    (b) =>
                      `at ${value}: ${cells[a].variant.id} ${cells[a].mean}, ${cells[b].variant.id} ${cells[b].mean}`,
                  ),
              ),
            ),
        );
        expect(wrong).toEqual([]);
      },
    );
  },
);
