/**
 * Plays a lesson step: the worker prepares its run, the playhead rewinds to the time at which the step starts (the
 * *press* of its button), and the run continues from there.
 */
import type { StagedLessonStep } from '../../../protocol/messages';
import { changeBranch, createLog, currentBranch } from '../../../run/history/log';
import { lessonStepsOf, formerLesson, ownPress } from '../../../scenario/lesson';
import type { Lab } from '../../../scenario/types';
import { prefersStillness } from '../../diagram/canvas/stillness';
import { controller } from '../../state/run/controller';
import { recordUndoStep } from '../../state/run/history';
import type { RunStart } from '../../state/run/place';
import { select, useLab, type ResumePoint } from '../../state/run/store';
import {
  currentLessonStep,
  lessonFor,
  isHealthy,
  isRunOf,
  noteLessonStep,
  useLesson,
} from '../../state/lesson/store';
import { followChartContext } from './chart-context';

const US_PER_S = 1_000_000;
const RUNS_BACK_MS = 600;
/** Each lesson step computes its runs from their start. After a later press that would take long, so the lab begins anew. */
const LATEST_SEC = 120;

// Every step is opened here, on whatever page.
followChartContext();

export async function playLessonStep(index: number): Promise<void> {
  const lesson = lessonFor(useLab.getState());
  if (!lesson || useLesson.getState().isBusy) return;
  controller.pause();
  const place = controller.resumePoint();
  if (!place) return;
  useLesson.setState({ isBusy: true });
  try {
    const { opened, log } = useLab.getState();
    const inputs = log && currentBranch(log).inputs;
    // Meanwhile the visitor may have done something else.
    const isWanted = (now = useLab.getState()): boolean =>
      now.opened === opened && now.log !== null && currentBranch(now.log).inputs.length === inputs?.length;
    const press = pressAt(place);
    const staged = await controller.request('lessonStep', { lesson, index, press });
    if (!staged || !isWanted()) return;
    select(null);
    const words = `“${lessonStepsOf(lesson)[index]?.button ?? ''}”`;
    const isHere = index === 0 && isHealthy(useLab.getState()) && startOf(staged) === place.position.us;
    if (isHere) await giveInputs(words, staged, place);
    else {
      await runBack(place.position.us, startOf(staged), isWanted);
      if (isWanted())
        await controller.openUndoable(words, startWith(place.lab, staged, startOf(staged)), place);
    }
  } finally {
    useLesson.setState({ isBusy: false });
  }
}

/**
 * Opens a lesson step at the lab's default seed and start time, so that it is the same each time.
 * @param plays play from the step's start; otherwise the run is paused at the step's outcome
 */
export async function openLessonStep(index: number, plays: boolean): Promise<boolean> {
  const { lab, lesson } = useLesson.getState();
  controller.pause();
  const staged =
    lab && lesson && (await controller.request('lessonStep', { lesson, index, press: ownPress(lab) }));
  if (!staged) return false;
  const start = startWith(lab, staged, plays ? startOf(staged) : staged.toldUs);
  return controller.openUndoable(`“${lessonStepsOf(lesson)[index]?.button ?? ''}”`, {
    ...start,
    playing: plays,
  });
}

/** The first press is at the playhead, and the later ones go back to it. */
function pressAt({ spec, position, lab }: ResumePoint): StagedLessonStep['press'] {
  const state = useLab.getState();
  const atSec = position.us / US_PER_S;
  if (isHealthy(state) && atSec <= LATEST_SEC) return { seed: spec.seed, atSec };
  const known = currentLessonStep(state) ?? useLesson.getState().last;
  return known?.press ?? ownPress(lab);
}

function startOf({ press }: StagedLessonStep): number {
  return Math.round(press.atSec * US_PER_S);
}

/** The baseline run gets the fault, and continues. */
async function giveInputs(words: string, staged: StagedLessonStep, { spec }: ResumePoint): Promise<void> {
  const log = changeBranch(spec.log, { inputs: staged.now.inputs, headUs: startOf(staged) });
  const answer = await controller.request('setLog', { log });
  if (!answer) return;
  useLab.setState({ log: answer.log });
  recordUndoStep({ words, log: answer.before });
  noteLessonStep(spec, staged);
  controller.play();
}

/** The run of a lesson step at a time. */
function startWith({ scenario, invariants }: Lab, staged: StagedLessonStep, us: number): RunStart {
  const log = createLog(staged.now.inputs);
  const spec = { scenario, invariants, knobs: staged.now.knobs, seed: staged.press.seed, log };
  const at = { branch: log.current, us, events: Number.MAX_SAFE_INTEGER };
  noteLessonStep(spec, staged);
  return { spec, at };
}

async function runBack(fromUs: number, toUs: number, isWanted: () => boolean): Promise<void> {
  if (fromUs <= toUs || prefersStillness()) return;
  const startMs = performance.now();
  for (let share = 0; share < 1 && isWanted();) {
    await new Promise((resolve) => setTimeout(resolve, 16));
    share = Math.min(1, (performance.now() - startMs) / RUNS_BACK_MS);
    await controller.seek(fromUs + (toUs - fromUs) * share);
  }
}

/**
 * Gives an opened moment its lesson step again, with its narration and the run that it is compared with.
 * @param number as `lessonStepNumber` gave it
 * @param pressUs as `pressTime` gave it. Without it the first input counts, which is right for most lesson steps
 */
export async function takeUpLessonStep(number: number, pressUs?: number): Promise<void> {
  const state = useLab.getState();
  const [lesson, { spec }] = [lessonFor(state), state];
  if (!lesson || !spec) return;
  useLesson.setState({ isOffered: true });
  const first = currentBranch(spec.log).inputs.at(0);
  const atUs = pressUs ?? (first && Math.max(0, first.atUs - 1));
  if (number === 0 || atUs === undefined) return;
  const press = { seed: spec.seed, atSec: atUs / US_PER_S };
  if (press.atSec > LATEST_SEC) return;
  const [index, former] = [number - 1, formerLesson(lesson)];
  const older = former && (await controller.tryRequest('lessonStep', { lesson: former, index, press }));
  const staged =
    older && isRunOf(older, useLab.getState())
      ? older
      : await controller.tryRequest('lessonStep', { lesson, index, press });
  // A run that has left its lesson step leads back to it.
  if (useLab.getState().spec === spec && staged) noteLessonStep(spec, staged);
}
