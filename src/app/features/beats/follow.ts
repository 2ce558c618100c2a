/** Pauses the run where its beat is told, so that the picture stays. *Play* goes on, and so does any other act. */
import { currentBranch } from '../../../run/history/log';
import { controller } from '../../state/run/controller';
import { useLab, type LabState } from '../../state/run/store';
import { beatOn } from '../../state/beats/store';

/** @returns a function that ends this */
export function followBeats(): () => void {
  return useLab.subscribe((state, before) => {
    const staged = beatOn(state);
    if (staged && state.life === 'running' && state.position.us < staged.toldUs) {
      controller.whenPast(staged.toldUs, () => {
        if (beatOn(useLab.getState()) === staged) controller.pause();
      });
    } else if (!staged && isLeftAtItsEnd(state, before)) controller.play();
  });
}

function isLeftAtItsEnd({ log, spec }: LabState, before: LabState): boolean {
  const staged = beatOn(before);
  if (!log || spec !== before.spec || staged?.toldUs !== before.position.us) return false;
  return currentBranch(log).inputs.length > staged.now.inputs.length;
}
