/** The guide editor's shortcut to a goal: adds one slide before the fault, and one at which its impact is visible. */
import { US_PER_S } from '../../../kernel/shared/time';
import { lessonStepsOf } from '../../../scenario/lab/lesson';
import { playLessonStep } from '../lesson/player';
import { lessonFor } from '../../state/lesson/store';
import { controller } from '../../state/run/controller';
import { useLab, type LabState } from '../../state/run/store';
import { addBookmark } from '../timeline/bookmark-actions';
import { activeInputsOf, slideCandidatesOf } from './make';

/** The fault plays for at least this many real seconds. */
const FAULT_PLAY_SEC = 8;

/** The button label of the lesson's first step, if the run has no input yet. That step supplies the fault. */
export function defaultFaultTitle(state: LabState): string | undefined {
  const lesson = lessonFor(state);
  return lesson && state.log && activeInputsOf(state.log).length === 0
    ? lessonStepsOf(lesson)[0]?.button
    : undefined;
}

/** Adds the slides that the run lacks. @returns the time of the slide for the goal */
export async function addSlidesForGoal(): Promise<number | undefined> {
  if (defaultFaultTitle(useLab.getState()) !== undefined) await playLessonStep(0);
  controller.pause();
  const { log, lab, position } = useLab.getState();
  if (!log || !lab) return undefined;
  const inputs = activeInputsOf(log).toSorted((a, b) => a.atUs - b.atUs);
  const slides = slideCandidatesOf(log).filter(({ bookmark }) => bookmark);
  const [firstInput, lastInputUs] = [inputs[0], inputs.at(-1)?.atUs ?? 0];
  const lastSlideUs = slides.at(-1)?.us;
  if (lastSlideUs !== undefined && lastSlideUs > lastInputUs) return lastSlideUs;
  const us = Math.max(position.us, lastInputUs + Math.round(FAULT_PLAY_SEC * lab.scenario.pace * US_PER_S));
  if (firstInput && firstInput.atUs > 0 && slides.length === 0) {
    await controller.seek(firstInput.atUs - 1);
    await addBookmark('The fault begins here. Watch what follows.');
  }
  await controller.runUntil(us);
  await addBookmark('That was the fault. Can you do better?');
  return us;
}
