/** Applies the pace of a lesson step to the run on screen. */
import type { KeyEvent, Narration, StagedLessonStep } from '../../../protocol/messages';
import type { LabState } from '../run/store';
import { paceOf, sentenceOf, SLOW_MOTION, spanAt, type PaceSpan } from './pace';
import { currentLessonStep, lessonFor, useLesson } from './store';

const paces = new WeakMap<StagedLessonStep, readonly PaceSpan[]>();

/** Whether neither the user nor a link or slide has chosen a speed. */
function hasDefaultSpeed({ lab, speed, adaptive, hasChosenSpeed }: LabState): boolean {
  return !hasChosenSpeed && !adaptive && speed === lab?.scenario.pace;
}

export function withDefaultSpeed(state: LabState): LabState {
  return { ...state, speed: state.lab?.scenario.pace ?? 1, adaptive: false, hasChosenSpeed: false };
}

/** The pace of the lesson step on screen; null without one, and where a chosen speed wins. */
export function currentPace(state: LabState): readonly PaceSpan[] | null {
  const [lesson, staged] = [lessonFor(state), currentLessonStep(state)];
  if (!lesson || !staged || !hasDefaultSpeed(state)) return null;
  const pace = paces.get(staged) ?? paceOf(lesson, staged, state.speed);
  paces.set(staged, pace);
  return pace;
}

export function currentSpan(state: LabState, us = state.position.us): PaceSpan | undefined {
  return spanAt(currentPace(state) ?? [], us);
}

/** Whether the playhead is in a step that slows down for key events, also while it hurries between them. */
export function hasSlowMotion(state: LabState, us = state.position.us): boolean {
  return currentSpan(state, us) !== undefined && currentLessonStep(state)?.keyEvents.length !== 0;
}

/** The speed that decides whether single messages are drawn. It stays the same throughout a step. */
export function drawingSpeed(state: LabState, us: number): number {
  return state.speed * (hasSlowMotion(state, us) ? SLOW_MOTION : 1);
}

/** The key event that the narration tells. It tells none while the playhead rewinds to the next step. */
export function currentKeyEvent(state: LabState): KeyEvent | null {
  const tells = currentSpan(state)?.tells;
  return typeof tells === 'object' && !useLesson.getState().isRewinding ? tells : null;
}

/** The operation that the step's key events are about, such as `order 42`, until they are over. */
export function guidedOperation(state: LabState): string | undefined {
  if ((currentSpan(state)?.tells ?? 'count') === 'count') return undefined;
  return currentLessonStep(state)?.keyEvents.find(({ operation }) => operation)?.operation;
}

/** The narration of the lesson step on screen; null where the run's general narration applies. */
export function lessonStepNarration(state: LabState): Narration | null {
  const [lesson, staged] = [lessonFor(state), currentLessonStep(state)];
  return lesson && staged && sentenceOf(lesson, staged, currentSpan(state), state.position.us);
}
