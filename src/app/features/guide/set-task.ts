/** The guide editor's shortcut to a goal: adds one slide before the fault, and one at which its impact is visible. */
import { US_PER_S } from '../../../kernel/time';
import { lessonStepsOf } from '../../../scenario/lesson';
import { playLessonStep } from '../lesson/player';
import { lessonFor } from '../../state/lesson/store';
import { controller } from '../../state/run/controller';
import { useLab, type LabState } from '../../state/run/store';
import { addBookmark } from '../timeline/bookmark-actions';
import { activeInputsOf, stopCandidatesOf } from './make';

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
export async function addStopsForGoal(): Promise<number | undefined> {
  if (defaultFaultTitle(useLab.getState()) !== undefined) await playLessonStep(0);
  controller.pause();
  const { log, lab, position } = useLab.getState();
  if (!log || !lab) return undefined;
  const inputs = activeInputsOf(log).toSorted((a, b) => a.atUs - b.atUs);
  const stops = stopCandidatesOf(log).filter(({ bookmark }) => bookmark);
  const [first, lastUs] = [inputs[0], inputs.at(-1)?.atUs ?? 0];
  const last = stops.at(-1)?.us;
  if (last !== undefined && last > lastUs) return last;
  const us = Math.max(position.us, lastUs + Math.round(FAULT_PLAY_SEC * lab.scenario.pace * US_PER_S));
  if (first && first.atUs > 0 && stops.length === 0) {
    await controller.seek(first.atUs - 1);
    await addBookmark('The fault begins here. Watch what follows.');
  }
  await controller.runUntil(us);
  await addBookmark('That was the fault. Can you do better?');
  return us;
}
