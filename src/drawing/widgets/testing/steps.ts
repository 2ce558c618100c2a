/** Test helper that plays a lesson step up to the point at which the page pauses it. */
import { loadLesson } from '../../../labs/lessons';
import { openLab } from '../../../labs/testing/open-lab';
import { playLessonRun, type LessonStepStart } from '../../../run/lesson/play';
import { lessonStepsOf } from '../../../scenario/lab/lesson';
import { builtIn } from '../../../scenario/model/parts';
import { detailsRequestOf, detailsAt } from './look';

/** Three ways to start a step: the lab's seed at two different times, and another seed. */
export function stepStartsOf(seed: number): LessonStepStart[] {
  return [
    { seed, atSec: 10.9 },
    { seed, atSec: 12.3 },
    { seed: seed + 1, atSec: 11.6 },
  ];
}

/** @param index the zero-based index of the step */
export async function pausedStep(id: string, index: number, start: LessonStepStart) {
  const [{ lab: baseLab }, lesson] = await Promise.all([openLab(id), loadLesson(id)]);
  if (!lesson) throw new Error(`The lab ${id} has no steps.`);
  const { now, words } = lessonStepsOf(lesson)[index];
  const referenceRun = now.like && playLessonRun(builtIn, baseLab, now.like, start);
  const toSec = Math.min(words?.atSec ?? Infinity, now.figure.toSec ?? Infinity);
  const figure = toSec < Infinity ? { ...now.figure, toSec } : now.figure;
  const { session } = playLessonRun(builtIn, baseLab, { ...now, figure }, start, { like: referenceRun });
  const lab = { ...baseLab, ...lesson.picture, ...words?.picture };
  return {
    session,
    lab,
    details: await detailsAt(session, detailsRequestOf(lab, session, lab.opening?.opened ?? [])),
  };
}
