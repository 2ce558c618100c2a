/** The steps of a lab as the page shows them when they pause. */
import { loadLesson } from '../../../../labs/lessons';
import { openLab } from '../../../../labs/testing/open-lab';
import { playLessonRun, type LessonStepStart } from '../../../../run/lesson/play';
import { lessonStepsOf } from '../../../../scenario/lesson';
import { builtIn } from '../../../../scenario/parts';
import { askOf, detailsAt } from './look';

/** The lab's own seed at two moments, and another seed. */
export function pressesOf(seed: number): LessonStepStart[] {
  return [
    { seed, atSec: 10.9 },
    { seed, atSec: 12.3 },
    { seed: seed + 1, atSec: 11.6 },
  ];
}

/** @param index of the step, from 0 */
export async function pausedStep(id: string, index: number, press: LessonStepStart) {
  const [{ lab: own }, lesson] = await Promise.all([openLab(id), loadLesson(id)]);
  if (!lesson) throw new Error(`The lab ${id} has no steps.`);
  const { now, words } = lessonStepsOf(lesson)[index];
  const like = now.like && playLessonRun(builtIn, own, now.like, press);
  const toSec = Math.min(words?.atSec ?? Infinity, now.figure.toSec ?? Infinity);
  const figure = toSec < Infinity ? { ...now.figure, toSec } : now.figure;
  const { session } = playLessonRun(builtIn, own, { ...now, figure }, press, { like });
  const lab = { ...own, ...lesson.picture, ...words?.picture };
  return { session, lab, details: await detailsAt(session, askOf(lab, session, lab.opening?.opened ?? [])) };
}
