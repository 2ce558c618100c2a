/** Implements the *Check* button: runs the code under many seeds, and opens the run that the verdict is about. */
import { FAULT_KINDS } from '../../../exercises/shared/faults';
import { labOf } from '../../../exercises/shared/lab';
import { termsOf, withTerms } from '../../../exercises/shared/terms';
import type { Checking, CheckOptions, Failure } from '../../../exercises/shared/types';
import { forgetHung, noteHung } from '../../state/programs/hung';
import { exerciseProgressId, markCompleted } from '../../features/progress/store';
import { controller } from '../../state/run/controller';
import { select, storeStep } from '../../state/run/store';
import { checkInWorkers } from './checking';
import { isSameCode, saveFailure, loadFailures } from './drafts';
import { editProgram } from './editing';
import { BASELINE, isBaseline, useExercise, type Check } from '../../state/exercise';
import { isUntouched, openRun } from './watching';

let checkAborter: AbortController | null = null;

function updateCheck(change: Partial<Check>): void {
  useExercise.setState(({ check }) => ({ check: check && { ...check, ...change } }));
}

export function stopCheck(): void {
  checkAborter?.abort();
  updateCheck({ isRunning: false });
}

/** @param extraSeeds further seeds, after a pass */
export async function runCheck(extraSeeds?: Pick<CheckOptions, 'firstSeed' | 'seeds'>): Promise<void> {
  const { exercise, program, linked, watched } = useExercise.getState();
  if (!exercise) return;
  const { id } = exercise;
  const { scenario } = labOf(exercise, program);
  editProgram({});
  stopCheck();
  forgetHung(scenario);
  void controller.leaveReplay?.();
  controller.pause();
  select(null);
  storeStep(null);
  const { signal } = (checkAborter = new AbortController());
  const failures = new Map<number, Failure>();
  useExercise.setState({
    check: { program, isRunning: true, now: null, problem: null, failures },
    tab: 'run',
  });
  let shownFailure: Failure | null = null;
  const onChange = (now: Checking): void => {
    if (signal.aborted) return;
    updateCheck({ now });
    const { failure, phase } = now;
    // A failing run opens immediately, and again when shrinking has finished.
    if (!failure || failure === shownFailure || (shownFailure && phase === 'shrinking')) return;
    if (!linked && !isBaseline(failure)) saveFailure(id, failure);
    if (!shownFailure || isUntouched(shownFailure)) void openRun({ program, trial: failure, failure });
    shownFailure = failure;
  };
  const onFailure = (failure: Failure): void => void failures.set(failure.seed, failure);
  try {
    const earlierFailures = extraSeeds ? [] : linked ? linkedFailures() : loadFailures(id);
    const { verdict } = await checkInWorkers(
      {
        exercise: id,
        program,
        without: FAULT_KINDS.filter((kind) => termsOf(program).without.includes(kind)),
      },
      { ...extraSeeds, kept: earlierFailures, runsAll: !extraSeeds, signal, onChange, onFailure },
    );
    if (signal.aborted) return;
    updateCheck({ isRunning: false });
    if (verdict === 'passed' && !linked && isSameCode(program, withTerms(program, {})))
      markCompleted([exerciseProgressId(id)]);
    const hasOpenedOtherRun = useExercise.getState().watched !== watched;
    if (verdict !== 'failed' && !extraSeeds && !hasOpenedOtherRun)
      await openRun({ program, trial: BASELINE, failure: null }, 'ended');
  } catch (error) {
    if (signal.aborted) return;
    const problem = error instanceof Error ? error.message : String(error);
    noteHung(scenario, problem);
    updateCheck({ isRunning: false, problem });
  }
}

/** Failures of code from a link are not stored, so the only one to retry is the one on screen. */
function linkedFailures() {
  const failure = useExercise.getState().watched?.failure;
  return failure && !isBaseline(failure) ? [failure] : [];
}

/** Opens the run of one seed of the last check. */
export function watchSeed(seed: number): void {
  const { check } = useExercise.getState();
  const generatedTrial = check?.now?.trials[seed - check.now.firstSeed];
  if (!generatedTrial) return;
  const seedFailure = check.failures.get(seed) ?? null;
  const failure = seedFailure && check.now?.failure?.seed === seed ? check.now.failure : seedFailure;
  void openRun(
    { program: check.program, trial: failure ?? generatedTrial, failure },
    failure ? 'paused' : 'playing',
  );
}

/** Plays the code of the editor without faults, and without a check. */
export function runWithoutFaults(): void {
  const { exercise, program } = useExercise.getState();
  if (!exercise) return;
  editProgram({});
  stopCheck();
  forgetHung(labOf(exercise, program).scenario);
  useExercise.setState({ tab: 'run', check: null });
  void openRun({ program, trial: BASELINE, failure: null }, 'playing');
}
