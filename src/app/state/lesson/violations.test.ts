// @slow
/** In every step, the top bar tells the invariant that the step is about, in the lab's own words. */
import { expect, it } from 'vitest';
import { invariantStatuses } from '../../../kernel/invariants/invariant';
import { loadLesson } from '../../../labs/lessons';
import { openLab, testedLabs } from '../../../labs/testing/open-lab';
import { playLessonRun } from '../../../run/lesson/play';
import { lessonStepsOf } from '../../../scenario/lab/lesson';
import { builtIn } from '../../../scenario/model/parts';
import { violationsToShow } from './violations';

it.each(testedLabs)(
  'the steps of $id name the invariants that they break',
  async ({ id }) => {
    const [{ lab }, lesson] = await Promise.all([openLab(id), loadLesson(id)]);
    if (!lesson) throw new Error(`The lab ${id} has no beats.`);
    const worded = Object.keys(lesson.broken ?? {});
    expect(lab.invariants).toEqual(expect.arrayContaining(worded));
    for (const says of Object.values(lesson.broken ?? {})) expect(says).toMatch(/^[A-Z].{9,48}[^.]$/);
    const press = { seed: lab.scenario.seed, atSec: (lab.opensAtSec ?? 10) + 1.3 };
    for (const [index, { now, words, id: step }] of lessonStepsOf(lesson).entries()) {
      const toSec = Math.min(words?.atSec ?? Infinity, now.figure.toSec ?? Infinity);
      const figure = toSec < Infinity ? { ...now.figure, toSec } : now.figure;
      const like =
        now.like && playLessonRun(builtIn, lab, { ...now.like, figure: { ...figure, toSec: 0 } }, press);
      const { session, broken } = playLessonRun(builtIn, lab, { ...now, figure }, press, { like });
      const idsAt = (at: number | null) =>
        violationsToShow(invariantStatuses(session.sim), lesson, at).map((one) => one.id);
      expect(worded, step).toEqual(expect.arrayContaining([...broken]));
      expect(idsAt(null), step).toEqual(worded.filter((one) => broken.includes(one)));
      expect(idsAt(index), step).toEqual(words?.breaks === undefined ? [] : [words.breaks]);
      expect(idsAt(index).length > 0, step).toBe(broken.length > 0);
    }
  },
  120_000,
);

it('leaves out the violation of a system that is not on screen', () => {
  const all = [{ id: 'consistent', brokenAtUs: 5, violatedIn: 'cp1' }];
  expect([['ap1'], ['cp1'], null].map((cards) => violationsToShow(all, null, null, cards))).toEqual([
    [],
    all,
    all,
  ]);
});
