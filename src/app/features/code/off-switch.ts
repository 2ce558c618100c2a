/** Finds the switch that keeps a lab's first shown function from running. */
import type { LabKnob } from '../../../scenario/lab/types';
import { lessonFor } from '../../state/lesson/store';
import { knobValue, type LabState } from '../../state/run/store';

export function offSwitchOf(state: LabState): LabKnob | undefined {
  const lesson = lessonFor(state);
  if (!lesson || !('cure' in lesson) || !lesson.cure.startsCode) return undefined;
  const { knobs = {} } = lesson.cure;
  return state.lab?.knobs.find(({ target }) => target in knobs && knobValue(state, target) !== true);
}
