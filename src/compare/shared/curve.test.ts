/** Curves of made-up lines. `labs/curves.test.ts` has those of the labs. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { loadLesson } from '../../labs/lessons';
import { openLab } from '../../labs/testing/open-lab';
import type { SituationTemplate } from '../../scenario/lab/situation-template';
import { columnsOf, describedLab, onlyColumn } from '../testing/compared';
import type { CellRun } from './comparison';
import { curveOf, curvePlanOf } from './curve';
import { nextJobs } from './matrix';
import { planOf } from './plan';
import { ComparisonResults } from './results';
import { roundValueAt, scaleOf, spreadValues } from './scale';
import { plainText, sentenceOf } from './sentence';

const described = describedLab((await openLab('retries')).lab, await loadLesson('retries'));
const sample =
  columnsOf(onlyColumn(planOf(described, { seeds: [1] }).comparison))[0].cells[0].run ?? expect.fail();

/** The figure of a run at a size, or its whole outcome. Seeds go from 0 to 4. */
type Line = (size: number, seed: number) => number | Partial<CellRun>;

/** The length of a run carries the size, from 10 to 70. */
const template: SituationTemplate = {
  ...{ id: 'test', title: 'Test', caption: '{size}', run: ({ size }) => ({ inputs: [], toSec: size }) },
  numbers: [{ id: 'size', name: 'size', unit: 'count', from: 10, to: 70, default: 40 }],
  figure: { name: 'failures', better: 'lower', metric: 'x', stat: 'count' },
};

function curveOfLines(lines: Record<string, Line>, figure = template.figure, numbers = {}) {
  const list = Object.keys(lines).map((id) => ({ id, title: id, summary: '', knobs: {} }));
  const variants = { title: '', question: '', list, situations: [{ ...template, figure }] };
  const found = curvePlanOf(planOf({ ...described, variants }, { seeds: [0, 1, 2, 3, 4], numbers }), {
    situation: 'test',
  });
  const [curvePlan, results] = [found.ok ? found.value : expect.fail(found.problem), new ComparisonResults()];
  const order: string[] = [];
  const next = () => nextJobs(curveOf(curvePlan, results).comparison, results);
  for (let jobs = next(); jobs.length > 0; jobs = next())
    for (const job of jobs) {
      const { row, seed, plans, isEstimate } = job;
      if (!isEstimate) order.push(`${seed}:${plans.length}`);
      const outcomes = plans.map(({ toSec }) => lines[row](toSec, seed));
      results.add(
        job,
        outcomes.map((one) =>
          isEstimate
            ? 1
            : { ...sample, inputs: [], seed, ...(typeof one === 'number' ? { measured: one } : one) },
        ),
      );
    }
  const curve = curveOf(curvePlan, results);
  const { changes } = curve.findings ?? expect.fail();
  return { ...curve, changes, order, sentence: plainText(sentenceOf(curvePlan, curve) ?? []) };
}

describe('the sentence', () => {
  it('names the interval of a crossing, which three more values narrow', () => {
    const { changes, sentence, points, order } = curveOfLines({ A: (size) => size, B: () => 45 });
    expect(points.map(({ value }) => value)).toEqual([10, 20, 30, 40, 42, 45, 48, 50, 60, 70]);
    expect(changes).toEqual([{ from: 42, to: 48, before: [0], after: [1] }]);
    expect(sentence).toBe(
      'Size up to 42: A has fewer failures than B. From 48 on: B has fewer failures than A.',
    );
    expect(order.slice(0, 4)).toEqual(['0:7', '0:7', '1:7', '1:7']);
  });

  it('follows the direction of the figure, and names two changes', () => {
    const lines: Record<string, Line> = { A: (size) => 100 - size, B: () => 75, C: (size) => 20 + size };
    const { changes, sentence } = curveOfLines(lines, { ...template.figure, better: 'higher' });
    expect(changes.map(({ before, after }) => [before, after])).toEqual([
      [[0], [1]],
      [[1], [2]],
    ]);
    expect(sentence).toMatch(
      /^Size up to 2\d: A has the most failures\. From \d+ to \d+: B has the most\. From \d+ on: C has the most\.$/,
    );
  });

  it('says who leads throughout, or from where on', () => {
    expect(curveOfLines({ A: (size) => size, B: () => 100, C: () => 200 }).sentence).toBe(
      'Size from 10 to 70: A has the fewest failures.',
    );
    expect(curveOfLines({ A: () => 0, B: () => 0, C: (size) => Math.max(0, size - 40) }).sentence).toBe(
      'Size from 50 on: C has the most failures.',
    );
  });

  it('calls no row best that only beats the others, and leaves out none that it does not beat', () => {
    const [low, high] = [() => 1, () => 200];
    expect(curveOfLines({ A: low, B: (size) => (size > 20 ? 50 : 1), C: high, D: high }).sentence).toBe(
      'Size up to 20: A and B have fewer failures than the others. From 30 on: A has the fewest.',
    );
    const noisy: Line = (_, seed) => (seed === 0 ? 300 : 1);
    expect(
      curveOfLines({ A: low, B: low, C: low, D: noisy, E: high, F: high, G: high, H: high }).sentence,
    ).toBe('Size from 10 to 70: A and B have fewer failures than all others but C and D.');
  });

  it('shows where one of two leaders falls behind the other', () => {
    expect(curveOfLines({ A: () => 0, B: (size) => (size < 30 ? 15 : 0), C: () => 90 }).sentence).toBe(
      'Size up to 20: A has the fewest failures. From 30 on: C has the most.',
    );
  });

  it('names no end of a lead that goes on', () => {
    const behindAt = (size: number) =>
      curveOfLines({ A: () => 0, B: (one) => (one === size ? 15 : 0), C: () => 90 });
    for (const size of [10, 40, 70])
      expect(behindAt(size).sentence).toBe('Size from 10 to 70: C has the most failures.');
    const tiesOnce: Line = (size, seed) => (size === 40 && seed === 0 ? 1 : 90);
    expect(curveOfLines({ A: () => 1, B: tiesOnce }).sentence).toBe(
      'Size from 10 to 70: A has fewer failures than B.',
    );
  });

  it('takes no small lead at a single point for a change', () => {
    expect(curveOfLines({ A: (size) => (size === 10 ? 93 : 200), B: () => 100 }).changes).toEqual([]);
  });

  it.each([
    ['votes not counted yet', 'fewer'],
    ['mean latency of real users', 'a lower'],
    ['data loss', 'a lower'],
  ])('compares %s with “%s”', (name, comparative) => {
    expect(curveOfLines({ A: () => 1, B: () => 9 }, { ...template.figure, name }).sentence).toContain(
      `A has ${comparative} ${name} than B`,
    );
  });

  it('names no change between two that are never best', () => {
    expect(curveOfLines({ A: (size) => size, B: () => 45, C: () => 1 }).changes).toEqual([]);
  });

  it('lets no row lead where it collapses in some seeds', () => {
    const { changes, sentence } = curveOfLines({
      A: (size, seed) => (size < 40 ? 900 : seed === 0 ? 200 : 1),
      B: () => 400,
    });
    expect([changes, sentence]).toEqual([[], 'Size up to 30: B has fewer failures than A.']);
  });

  it('takes nothing from a value with a notice', () => {
    const rejections = [{ id: 'i', reason: 'No.', isHarmless: false }];
    const at = (size: number, measured: number, seed: number) => ({
      measured,
      ...(size > 40 && seed === 0 && { rejections }),
    });
    const { changes, sentence } = curveOfLines({
      A: (size, seed) => at(size, size, seed),
      B: (size, seed) => at(size, 45, seed),
    });
    expect([changes, sentence]).toEqual([[], 'Size up to 40: A has fewer failures than B.']);
  });

  it('says where the harm of one line begins or ends, or that there is none', () => {
    expect(curveOfLines({ A: (size) => 5 * Math.max(0, size - 33) }).sentence).toBe(
      'Size up to 32: failures below 1. From 34 on: above 1.',
    );
    expect(curveOfLines({ A: (size) => (size < 25 ? 500 : 10) }).sentence).toMatch(
      /^Size up to 24: failures above 20\. From 25 on: below 20\.$/,
    );
    expect(curveOfLines({ A: () => 0, B: () => 0 }).sentence).toBe(
      'No line leads by more than chance. Size from 10 to 70: failures 0.',
    );
  });

  /** Three equal lines, and noise of up to 30 % in each run. */
  it('hardly ever finds a change in noise, and the true one despite it', async () => {
    const noises = await fc.sample(fc.array(fc.noBias(fc.nat(600)), { minLength: 1200, maxLength: 1200 }), {
      seed: 1,
      numRuns: 100,
    });
    const noisy =
      (noise: number[], row: number, line: (size: number) => number): Line =>
      (size, seed) =>
        line(size) * (0.7 + noise[400 * row + 5 * size + seed] / 1000);
    const flat = noises.filter(
      (noise) =>
        curveOfLines(Object.fromEntries([0, 1, 2].map((row) => [row, noisy(noise, row, () => 100)]))).changes
          .length > 0,
    );
    expect(flat.length).toBeLessThanOrEqual(2);
    for (const noise of noises.slice(0, 20)) {
      const { changes } = curveOfLines({
        A: noisy(noise, 0, (size) => size ** 2),
        B: noisy(noise, 1, () => 35 ** 2),
      });
      expect(changes.map(({ from, to }) => from <= 35 && to >= 35)).toEqual([true]);
    }
  }, 60_000);
});

it('keeps its other values when the marker moves', () => {
  const valuesWith = (size: number) =>
    curveOfLines({ A: (one) => one, B: () => 45 }, undefined, { size }).points.map(({ value }) => value);
  expect(valuesWith(44).filter((value) => value !== 44)).toEqual(valuesWith(40));
});

it('spreads round values over any range, with both ends', async () => {
  expect(spreadValues(scaleOf([0.05, 1], false), 7, false)).toEqual([0.05, 0.2, 0.4, 0.5, 0.7, 0.85, 1]);
  expect(spreadValues(scaleOf([1, 3], false), 7, true)).toEqual([1, 2, 3]);
  await fc.assert(
    fc.property(
      fc.integer({ min: -3, max: 6 }),
      fc.integer({ min: 2, max: 1e6 }),
      fc.boolean(),
      fc.nat(100),
      (power, factor, isLog, percent) => {
        const [from, to] = [10 ** power, factor * 10 ** power];
        const scale = scaleOf([from, to], isLog);
        const values = spreadValues(scale, 7, false);
        expect([values.length, values[0], values[6]]).toEqual([7, from, to]);
        expect(values).toEqual(values.toSorted((a, b) => a - b));
        expect(
          Math.abs(scale.positionOf(roundValueAt(scale, percent / 100, 0.01, false)) - percent / 100),
        ).toBeLessThan(0.0101);
      },
    ),
    { seed: 1 },
  );
});
