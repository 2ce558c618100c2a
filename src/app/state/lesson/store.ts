/**
 * State of the open lab's lesson: three steps, each a prepared run, such as a fault, its fix and the trade-off. The
 * step on screen is derived from the run, so undo and redo need no special handling.
 */
import { create } from 'zustand';
import { US_PER_S } from '../../../kernel/shared/time';
import type { ParamValue, RunSpec, StagedLessonStep } from '../../../protocol/messages';
import { currentBranch } from '../../../run/shared/log';
import type { Lesson } from '../../../scenario/lab/lesson';
import type { Lab } from '../../../scenario/lab/types';
import { variantLessonOf } from '../../../scenario/lab/variants';
import { runIdentity } from '../run/same-run';
import { knobValue, rerunSelectors, useLab, type LabState } from '../run/store';

interface LessonState {
  /** The lab as it ships, and its lesson. */
  lab: Lab | null;
  lesson: Lesson | null;
  /**
   * The main button plays the lesson: the user has opened the lab's plain URL, or has asked for a step. In an earlier
   * revision it has only the fault of the variant.
   */
  isOffered: boolean;
  /** The step that was played last. All steps share its seed and start time (`press`). */
  last: StagedLessonStep | null;
  /** Indices of the lesson steps that have been played. */
  seen: readonly number[];
  /** The worker is preparing a step. */
  isBusy: boolean;
  /** The playhead is on its way back to the start of that step. */
  isRewinding: boolean;
  /** The id of the run's last input when the user chose a variant. */
  chosenAfter: string | null;
}

const NO_LESSON: LessonState = {
  lab: null,
  lesson: null,
  isOffered: false,
  last: null,
  seen: [],
  isBusy: false,
  isRewinding: false,
  chosenAfter: null,
};

export const useLesson = create<LessonState>(() => NO_LESSON);

// Selectors of `useLab` read the lesson too.
useLesson.subscribe(rerunSelectors);

export function enterLesson(lab: Lab, lesson: Lesson | null, isPlainUrl: boolean): void {
  useLesson.setState({ ...NO_LESSON, lab, lesson, isOffered: isPlainUrl && lesson !== null });
}

/** The lesson of the lab on screen; null while a file or link has replaced its scenario. */
export function lessonFor({ lab }: Pick<LabState, 'lab'>): Lesson | null {
  const state = useLesson.getState();
  return lab === state.lab || lab?.keepsLessonSteps ? state.lesson : null;
}

/** The lesson that has the variants of the lab on screen. Unlike its steps, they exist in an earlier revision too. */
export function variantLessonFor({ lab }: Pick<LabState, 'lab'>): Lesson | null {
  const state = useLesson.getState();
  return variantLessonOf(lab, state.lab, state.lesson);
}

/** The state in which *Compare* plans: it runs the lab of today, also for a run of an earlier revision. */
export function withLabOfToday(state: LabState): LabState {
  return state.lab?.releasedLesson ? { ...state, lab: useLesson.getState().lab } : state;
}

/** The knobs with which the lab restarts. */
export function openingKnobs(): RunSpec['knobs'] {
  const { lesson, isOffered } = useLesson.getState();
  return (isOffered && lesson?.opening) || {};
}

/** The value of a knob when the lesson opens. */
export function initialKnobValue(state: LabState, target: string): ParamValue | undefined {
  const spec = state.spec && { ...state.spec, knobs: variantLessonFor(state)?.opening ?? {} };
  return knobValue({ ...state, spec, log: null }, target);
}

/** The lesson step for which a run was opened, by `runIdentity`. */
const stepsByRun = new WeakMap<object, StagedLessonStep>();

export function noteLessonStep(spec: RunSpec, staged: StagedLessonStep): void {
  stepsByRun.set(runIdentity(spec), staged);
  useLesson.setState(({ seen }) => ({ isOffered: true, last: staged, seen: [...seen, staged.index] }));
}

export function sameKnobs(a: RunSpec['knobs'], b: RunSpec['knobs']): boolean {
  return Object.keys({ ...a, ...b }).every((name) => a[name] === b[name]);
}

/** Tells whether the run on screen is that of a lesson step, with no other input. */
export function isRunOf({ now, press }: StagedLessonStep, { spec, log }: LabState): boolean {
  if (!spec || !log || spec.seed !== press.seed || !sameKnobs(spec.knobs, now.knobs)) return false;
  const { inputs } = currentBranch(log);
  return (
    spec.variant === undefined &&
    inputs.length === now.inputs.length &&
    inputs.every(({ atUs, untilUs, action, target, args, muted }, i) => {
      const one = now.inputs[i];
      const isSame = one?.atUs === atUs && one.untilUs === untilUs && one.action === action;
      return isSame && one.target === target && one.args.join() === args.join() && !muted;
    })
  );
}

/** The lesson step on screen; null before the first one is played, and after any other action. */
export function currentLessonStep(state: LabState): StagedLessonStep | null {
  const staged = state.spec && stepsByRun.get(runIdentity(state.spec));
  return staged && lessonFor(state) && isRunOf(staged, state) ? staged : null;
}

/** Views show only the present, unless a lesson step explains a past request or the user steps through one. */
export function isFreePlay(state: LabState): boolean {
  return state.step === null && currentLessonStep(state) === null;
}

/** In free play, a view lists what has ended for at least so many simulated seconds. */
const RECENT_SEC = 2;

/** What has ended before this time is past, and views leave it out. It moves in whole seconds. */
export function presentFromUs(state: LabState): number {
  return isFreePlay(state) ? (Math.floor(state.position.us / US_PER_S) - RECENT_SEC) * US_PER_S : -Infinity;
}

/**
 * The step that was played last, as links and drafts store it: from 1, or 0 for none. Null when no lesson is offered.
 */
export function lessonStepNumber(): number | null {
  const state = useLab.getState();
  if (!useLesson.getState().isOffered || !variantLessonFor(state)) return null;
  if (!lessonFor(state) || isHealthy(state)) return 0;
  return ((currentLessonStep(state) ?? useLesson.getState().last)?.index ?? -1) + 1;
}

/** The simulated time, in µs, at which the user started that step; null when none was played. */
export function lessonStartUs(): number | null {
  const staged = lessonStepNumber()
    ? (currentLessonStep(useLab.getState()) ?? useLesson.getState().last)
    : null;
  return staged && Math.round(staged.press.atSec * 1_000_000);
}

/** Tells whether the run is the lesson's baseline: it has the initial knobs and no inputs. */
export function isHealthy(state: LabState): boolean {
  const { spec, log, trial } = state;
  const lesson = lessonFor(state);
  if (!lesson || !spec || !log || trial || currentLessonStep(state) || spec.variant !== undefined)
    return false;
  return sameKnobs(spec.knobs, lesson.opening ?? {}) && currentBranch(log).inputs.length === 0;
}

/** The user's progress in the lesson. `isOnLesson` ends with an action of their own, such as a fault. */
export function useLessonProgress() {
  const { isOffered: isRequested, last, seen, isBusy } = useLesson();
  const lesson = useLab((state) => (state.trial ? null : lessonFor(state)));
  const [staged, baseline] = [useLab(currentLessonStep), useLab(isHealthy)];
  const next = staged ? staged.index + 1 : baseline ? 0 : (last?.index ?? 0);
  const isOffered = useLab((state) => !state.trial && variantLessonFor(state) !== null) && isRequested;
  // While a step is opening, the run matches no step for a moment.
  const isOnLesson = isOffered && (staged !== null || baseline || isBusy);
  return { lesson, staged, isHealthy: baseline, next, seen, isBusy, isOffered, isOnLesson };
}

export function offerLesson(chosenAfter = useLesson.getState().chosenAfter): void {
  useLesson.setState({ isOffered: true, chosenAfter });
}

export function restoreSeenSteps(seen: readonly number[]): void {
  useLesson.setState({ seen });
}

export function restoreLesson(saved: LessonState): void {
  useLesson.setState(saved);
}
