/** A lesson's fix that consists of several settings, which the page turns on and off as one. */
import type { ParamValue, RunSpec } from '../../../protocol/messages';
import { knobValue, type LabState } from '../run/store';
import { initialKnobValue, lessonFor } from './store';

export interface CompoundFix {
  title: string;
  on: RunSpec['knobs'];
  off: RunSpec['knobs'];
  /** No setting has its value of `off`. So the fix stays on while the user tunes one of them. */
  isOn: boolean;
}

/** The settings with which the lesson on screen fixes its fault; none for a protocol. */
export function fixKnobsOf(state: LabState): RunSpec['knobs'] {
  const lesson = lessonFor(state);
  return (lesson && 'cure' in lesson && lesson.cure.knobs) || {};
}

/** Null if the lesson has no fix, or one of a single setting. */
export function compoundFixOf(state: LabState): CompoundFix | null {
  const [lesson, on] = [lessonFor(state), fixKnobsOf(state)];
  if (!lesson || !('cure' in lesson) || !state.spec || Object.keys(on).length < 2) return null;
  const off = Object.entries(on).map(([target, value]): [string, ParamValue] => [
    target,
    initialKnobValue(state, target) ?? value,
  ]);
  const name = (lesson.cure.setting ?? 'fix').replace(/^an? /, '');
  return {
    title: name.charAt(0).toUpperCase() + name.slice(1),
    on,
    off: Object.fromEntries(off),
    isOn: off.every(([target, value]) => knobValue(state, target) !== value),
  };
}
