/**
 * Plays a lesson step: the worker prepares its run, the playhead rewinds to the time at which the step starts (the
 * *press* of its button), and the run continues from there.
 */
import type { StagedLessonStep } from '../../../protocol/messages';
import { changeBranch, createLog, currentBranch } from '../../../run/shared/log';
import { lessonStepsOf, ownPress } from '../../../scenario/lab/lesson';
import type { Lab } from '../../../scenario/lab/types';
import { prefersReducedMotion } from '../../diagram/canvas/reduced-motion';
import { stepRequestOf } from '../../state/lesson/layout';
import { controller } from '../../state/run/controller';
import { recordUndoStep } from '../../state/run/history';
import type { RunStart } from '../../state/run/run-position';
import { select, storeLog, useLab, type ResumePoint } from '../../state/run/store';
import {
  currentLessonStep,
  isHealthy,
  lessonFor,
  noteLessonStep,
  offerLesson,
  sameKnobs,
  useLesson,
  variantLessonFor,
} from '../../state/lesson/store';
import { followChartContext } from './chart-context';

const US_PER_S = 1_000_000;
const REWIND_MS = 600;
/**
 * Each lesson step simulates its runs from time zero. After this time that takes too long, so the lab's default start
 * is used instead.
 */
export const LATEST_START_SEC = 120;

// Subscribed here, because every page opens its lesson steps through this module.
followChartContext();

export async function playLessonStep(index: number): Promise<void> {
  const lesson = lessonFor(useLab.getState());
  if (!lesson || useLesson.getState().isBusy) return;
  controller.pause();
  const resumePoint = controller.resumePoint();
  if (!resumePoint) return;
  useLesson.setState({ isBusy: true });
  try {
    const { opened, log } = useLab.getState();
    const inputs = log && currentBranch(log).inputs;
    // The user may do something else while the worker prepares the step.
    const isStillCurrent = (now = useLab.getState()): boolean =>
      now.opened === opened && now.log !== null && currentBranch(now.log).inputs.length === inputs?.length;
    const press = chooseStart(resumePoint);
    const staged = await controller.request(
      'lessonStep',
      stepRequestOf(resumePoint.lab, { lesson, index, press }),
    );
    if (!staged || !isStillCurrent()) return;
    select(null);
    const undoLabel = `“${lessonStepsOf(lesson)[index]?.button ?? ''}”`;
    const startsAtPlayhead =
      index === 0 &&
      isHealthy(useLab.getState()) &&
      sameKnobs(resumePoint.spec.knobs, staged.now.knobs) &&
      startUsOf(staged) === resumePoint.position.us;
    if (startsAtPlayhead) await injectStepInputs(undoLabel, staged, resumePoint);
    else {
      await animateRewind(resumePoint.position.us, startUsOf(staged), isStillCurrent);
      if (isStillCurrent())
        await controller.openUndoable(
          undoLabel,
          runStartFor(resumePoint.lab, staged, staged.now.atUs),
          resumePoint,
        );
    }
  } finally {
    useLesson.setState({ isBusy: false, isRewinding: false });
  }
}

/**
 * Opens a lesson step at the lab's default seed and start time, so that it is the same each time.
 * @param isPlaying play from the step's start; otherwise the run is paused at the step's outcome
 */
export async function openLessonStep(index: number, isPlaying: boolean): Promise<boolean> {
  const { lab, lesson } = useLesson.getState();
  controller.pause();
  const staged =
    lab &&
    lesson &&
    (await controller.request('lessonStep', stepRequestOf(lab, { lesson, index, press: ownPress(lab) })));
  if (!staged) return false;
  const start = runStartFor(lab, staged, isPlaying ? staged.now.atUs : staged.toldUs);
  return controller.openUndoable(`“${lessonStepsOf(lesson)[index]?.button ?? ''}”`, {
    ...start,
    playing: isPlaying,
  });
}

/** The seed and start time of a step. The first step starts at the playhead, and later ones rewind to the same time. */
function chooseStart({ spec, position, lab }: ResumePoint): StagedLessonStep['press'] {
  const state = useLab.getState();
  const atSec = position.us / US_PER_S;
  if (isHealthy(state) && atSec <= LATEST_START_SEC) return { seed: spec.seed, atSec };
  const lastStep = currentLessonStep(state) ?? useLesson.getState().last;
  return lastStep?.press ?? ownPress(lab);
}

function startUsOf({ press }: StagedLessonStep): number {
  return Math.round(press.atSec * US_PER_S);
}

/** Adds the step's inputs to the current, healthy run, and resumes it. */
async function injectStepInputs(
  undoLabel: string,
  staged: StagedLessonStep,
  { spec }: ResumePoint,
): Promise<void> {
  const log = changeBranch(spec.log, { inputs: staged.now.inputs, headUs: startUsOf(staged) });
  const response = await controller.request('setLog', { log });
  if (!response) return;
  storeLog(response.log);
  recordUndoStep({ words: undoLabel, log: response.before });
  // A fault that waits for a condition still lands at the press.
  if (staged.now.atUs > startUsOf(staged)) await controller.request('runUntil', { us: staged.now.atUs });
  noteLessonStep(spec, staged);
  controller.play();
}

/** Describes the run of a lesson step, positioned at `us`, and records that this run belongs to the step. */
function runStartFor({ scenario, invariants }: Lab, staged: StagedLessonStep, us: number): RunStart {
  const log = createLog(staged.now.inputs);
  const spec = { scenario, invariants, knobs: staged.now.knobs, seed: staged.press.seed, log };
  const at = { branch: log.current, us, events: Number.MAX_SAFE_INTEGER };
  noteLessonStep(spec, staged);
  return { spec, at };
}

async function animateRewind(fromUs: number, toUs: number, isStillCurrent: () => boolean): Promise<void> {
  if (fromUs <= toUs || prefersReducedMotion()) return;
  useLesson.setState({ isRewinding: true });
  const startMs = performance.now();
  for (let progress = 0; progress < 1 && isStillCurrent();) {
    await new Promise((resolve) => setTimeout(resolve, 16));
    progress = Math.min(1, (performance.now() - startMs) / REWIND_MS);
    await controller.seek(fromUs + (toUs - fromUs) * progress);
  }
}

/**
 * Restores the lesson step of a saved moment that has just been opened, with its narration and its comparison run.
 * @param stepNumber the result of `lessonStepNumber`
 * @param pressUs the result of `lessonStartUs`. It defaults to just before the first input, which is right for most steps
 */
export async function restoreLessonStep(stepNumber: number, pressUs?: number): Promise<void> {
  const state = useLab.getState();
  const [lesson, { spec, lab }] = [lessonFor(state), state];
  if (variantLessonFor(state)) offerLesson();
  if (!lesson || !spec || !lab) return;
  const first = currentBranch(spec.log).inputs.at(0);
  const atUs = pressUs ?? (first && Math.max(0, first.atUs - 1));
  if (stepNumber === 0 || atUs === undefined) return;
  const press = { seed: spec.seed, atSec: atUs / US_PER_S };
  if (press.atSec > LATEST_START_SEC) return;
  const request = stepRequestOf(lab, { lesson, index: stepNumber - 1, press });
  const staged = await controller.tryRequest('lessonStep', request);
  // Also recorded if the run has diverged from the step, so that the button can lead back to it.
  if (useLab.getState().spec === spec && staged) noteLessonStep(spec, staged);
}
