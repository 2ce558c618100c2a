/** Checks every figure of an essay against its runs: what the prose relies on, and that it can be read. */
import { describe, expect, it } from 'vitest';
import type { Box } from '../drawing/geometry';
import { flattenMarks } from '../drawing/widgets/marks';
import { boxOf } from '../drawing/widgets/text';
import { loadFigures } from '../labs/figures';
import { testedLabs } from '../labs/testing/open-lab';
import { everyNth } from '../kernel/testing/effort';
import { factHolds, measureFact } from '../run/grading/facts';
import { drawFrame, surveyOf } from './frame';
import type { Picture } from './messages';
import { FigureRun, loadFigure, usOf, valuesOf } from './run';

const SAMPLES = 8;
/** Widths of texts are estimates from above. */
const SLACK = 1.5;

const essays = await Promise.all(testedLabs.map(async ({ id }) => ({ id, figures: await loadFigures(id) })));
const all = essays.flatMap(({ id: labId, figures }) =>
  figures.map((figure) => ({ labId, id: figure.id, figure })),
);

const overlap = (a: Box, b: Box): boolean =>
  Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x) > SLACK &&
  Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y) > SLACK;

function flawsOf({ marks, width, height }: Picture): string[] {
  const texts = flattenMarks(marks).flatMap((mark) =>
    mark.is === 'text' ? [{ words: mark.text, ...boxOf(mark) }] : [],
  );
  return texts.flatMap((one, i) => {
    const isInside = one.x >= 0 && one.y >= 0 && one.x + one.width <= width && one.y + one.height <= height;
    return [
      ...(isInside ? [] : [`“${one.words}” leaves the frame`]),
      ...(/NaN|undefined|\[object/.test(one.words) ? [`“${one.words}” is no text`] : []),
      ...texts
        .slice(0, i)
        .flatMap((other) => (overlap(one, other) ? `“${one.words}” is on “${other.words}”` : [])),
    ];
  });
}

it('gives the figures of an essay different ids that fit into a file name', () => {
  const ids = all.map(({ labId, id }) => `${labId} ${id}`);
  expect(ids.filter((id, i) => ids.indexOf(id) !== i || !/^\S+ [a-z0-9-]+$/.test(id))).toEqual([]);
});

describe.each(all)('the figure $id of $labId', ({ labId, figure }) => {
  const { fromSec = 0, toSec, stillSec, control } = figure;
  const values = valuesOf(figure);
  const index = all.findIndex((one) => one.figure === figure);

  it('has its still within its time, few counters, and facts for each option', () => {
    expect(stillSec).toBeGreaterThanOrEqual(fromSec);
    expect(stillSec).toBeLessThanOrEqual(toSec);
    expect(figure.counters?.length ?? 0).toBeLessThanOrEqual(3);
    expect(values.length).toBeGreaterThanOrEqual(2);
    expect(values.length).toBeLessThanOrEqual(control.is === 'slider' ? 8 : 4);
    expect(values.slice(control.is === 'button' ? 1 : 0).filter(({ shows }) => shows.length === 0)).toEqual(
      [],
    );
  });

  it.each([...values.entries()])('shows what it claims with value %i', async (value, { label, shows }) => {
    const loaded = await loadFigure(labId, figure);
    const seed = figure.seed ?? loaded.lab.scenario.seed;
    const wrong = (figure.needsSeed ? [seed] : [seed, seed + 1, seed + 2]).flatMap((one) => {
      const { session } = new FigureRun(loaded, value, one);
      const facts = shows
        .toSorted((a, b) => (a.atSec ?? toSec) - (b.atSec ?? toSec))
        .flatMap((fact) => {
          session.seek(usOf(fact.atSec ?? toSec));
          const found = 'metric' in fact ? ` is ${measureFact(session, fact)}` : '';
          return factHolds(session, fact) ? [] : `${label}, seed ${one}: ${JSON.stringify(fact)}${found}`;
        });
      return [...facts, ...session.refusals.take()];
    });
    expect(wrong).toEqual([]);
  });

  it.each(everyNth(['wide', 'phone'] as const, 2, index % 2))(
    'keeps its size, and its texts apart and inside: %s',
    async (size) => {
      const loaded = await loadFigure(labId, figure);
      const survey = surveyOf(loaded);
      const times = Array.from(
        { length: SAMPLES + 1 },
        (_, i) => fromSec + (i * (toSec - fromSec)) / SAMPLES,
      );
      const [flaws, heights] = [new Map<string, string>(), new Set<number>()];
      for (const [value, { label }] of values.entries()) {
        const run = new FigureRun(loaded, value);
        for (const sec of [...times, stillSec].sort((a, b) => a - b)) {
          run.advance(usOf(sec));
          const frame = await drawFrame(run, survey, size);
          heights.add(frame.height);
          for (const flaw of flawsOf(frame)) flaws.set(flaw, `${flaw} (${label}, ${sec} s)`);
        }
      }
      expect([...flaws.values()]).toEqual([]);
      expect(heights.size).toBe(1);
    },
  );
});
