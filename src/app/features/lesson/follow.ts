/**
 * Pauses the run at the outcome of its lesson step, so that the diagram can be read. *Play* or any other action resumes
 * it.
 */
import { currentBranch } from '../../../run/shared/log';
import { controller } from '../../state/run/controller';
import { useLab, type LabState } from '../../state/run/store';
import { currentLessonStep } from '../../state/lesson/store';

/** @returns a function that unsubscribes */
export function pauseAtLessonOutcomes(): () => void {
  return useLab.subscribe((state, before) => {
    const lessonStep = currentLessonStep(state);
    if (lessonStep && state.life === 'running' && state.position.us < lessonStep.toldUs) {
      controller.callAt(lessonStep.toldUs, () => {
        if (currentLessonStep(useLab.getState()) === lessonStep) controller.pause();
      });
    } else if (!lessonStep && hasActedAtOutcome(state, before)) controller.play();
  });
}
/** Tells whether the user has added an input while the run was paused at the outcome of a lesson step (`toldUs`). */

function hasActedAtOutcome({ log, spec }: LabState, before: LabState): boolean {
  const lessonStep = currentLessonStep(before);
  if (!log || spec !== before.spec || lessonStep?.toldUs !== before.position.us) return false;
  return currentBranch(log).inputs.length > lessonStep.now.inputs.length;
}
