/** Every lab shows functions that fit the Code panel, that run in it, and whose values can be read. */
import { describe, expect, it } from 'vitest';
import { isLong } from '../kernel/testing/effort';
import { Counters } from '../run/code/counter';
import { tracing } from '../run/code/gate';
import { lineText } from '../run/shared/listing';
import { explainLatest } from '../run/code/explain';
import { loadLesson } from './lessons';
import { examplesOf, shownFunctionsOf } from './testing/lit-code';
import { openLab, testedLabs } from './testing/open-lab';
import { runFor } from './testing/runs';

const MAX_LINES = 32;
const MAX_COLUMNS = 72;

const labs = await Promise.all(
  testedLabs.map(async ({ id }) => ({
    ...(await openLab(id)),
    lesson: await loadLesson(id),
    functions: await shownFunctionsOf(id),
  })),
);

describe.each(labs)('the code of the lab $id', { timeout: 120_000 }, ({ lab, lesson, functions }) => {
  it('has functions that fit the panel, each with a summary', () => {
    expect(functions).not.toEqual([]);
    for (const { name, lines, summary } of functions) {
      expect(lines.length, name).toBeLessThanOrEqual(MAX_LINES);
      expect(lines.map(lineText).filter((line) => line.length > MAX_COLUMNS)).toEqual([]);
      expect(summary, name).toMatch(/^.{10,140}$/);
    }
  });

  it('calls each of them, with a title and readable values', () => {
    const calls = examplesOf(lab, functions, isLong).flatMap(({ explained }) => explained.calls);
    expect(new Set(calls.map(({ key }) => key))).toEqual(new Set(functions.map(({ key }) => key)));
    for (const { key, title, values, changes } of calls) {
      expect(title, key).toMatch(/^[a-z]/);
      expect(title, key).not.toMatch(/undefined|null|NaN|[{}]/);
      expect([values, changes].flat(2).join(' | '), key).not.toMatch(/NaN|\[object/);
    }
  });

  if (lesson && 'cure' in lesson && lesson.cure.startsCode)
    it('runs its first function only with the fix, as its lesson says', () => {
      const { opening, cure } = lesson;
      const lastCall = (knobs = {}) =>
        explainLatest(runFor(lab, 5, { knobs: { ...opening, ...knobs }, inputs: lesson.break.inputs }), [
          functions[0].key,
        ]);
      expect(lab.knobs.flatMap(({ target }) => cure.knobs?.[target] ?? [])).toEqual([true]);
      expect(lastCall()).toBeNull();
      expect(lastCall(cure.knobs)).not.toBeNull();
    });

  it('runs the same with probes', () => {
    const withProbes = tracing(new Counters([]).tracer, () => runFor(lab, 3));
    expect(withProbes.sim.hashHex()).toBe(runFor(lab, 3).sim.hashHex());
  });
});
