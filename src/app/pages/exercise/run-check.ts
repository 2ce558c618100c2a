/** Implements the *Check* button: runs the code under many seeds, and opens the run that the verdict is about. */
import { FAULT_KINDS } from '../../../exercises/faults';
import { labOf } from '../../../exercises/lab';
import { termsOf, withTerms } from '../../../exercises/terms';
import type { Checking, CheckOptions, Failure } from '../../../exercises/types';
import { forgetHung, noteHung } from '../../state/programs/hung';
import { exerciseTick, tick } from '../../features/progress/store';
import { controller } from '../../state/run/controller';
import { select, useLab } from '../../state/run/store';
import { checkInWorkers } from './checking';
import { isSameCode, keepFailure, keptFailures } from './drafts';
import { edit } from './editing';
import { BASELINE, isBaseline, useExercise, type Check } from '../../state/exercise';
import { isUntouched, watch } from './watching';

let running: AbortController | null = null;

function change(part: Partial<Check>): void {
  useExercise.setState(({ check }) => ({ check: check && { ...check, ...part } }));
}

export function stopCheck(): void {
  running?.abort();
  change({ isRunning: false });
}

/** @param more further seeds, after a pass */
export async function runCheck(more?: Pick<CheckOptions, 'firstSeed' | 'seeds'>): Promise<void> {
  const { exercise, program, linked, watched } = useExercise.getState();
  if (!exercise) return;
  const { id } = exercise;
  const { scenario } = labOf(exercise, program);
  edit({});
  stopCheck();
  forgetHung(scenario);
  void controller.leaveReplay?.();
  controller.pause();
  select(null);
  useLab.setState({ step: null });
  const { signal } = (running = new AbortController());
  const failures = new Map<number, Failure>();
  useExercise.setState({
    check: { program, isRunning: true, now: null, problem: null, failures },
    tab: 'run',
  });
  let told: Failure | null = null;
  const onChange = (now: Checking): void => {
    if (signal.aborted) return;
    change({ now });
    const { failure, phase } = now;
    // A failing run opens immediately, and again when shrinking has finished.
    if (!failure || failure === told || (told && phase === 'shrinking')) return;
    if (!linked && !isBaseline(failure)) keepFailure(id, failure);
    if (!told || isUntouched(told)) void watch({ program, trial: failure, failure });
    told = failure;
  };
  const onFailure = (failure: Failure): void => void failures.set(failure.seed, failure);
  try {
    const kept = more ? [] : linked ? linkedFailures() : keptFailures(id);
    const { verdict } = await checkInWorkers(
      {
        exercise: id,
        program,
        without: FAULT_KINDS.filter((kind) => termsOf(program).without.includes(kind)),
      },
      { ...more, kept, runsAll: !more, signal, onChange, onFailure },
    );
    if (signal.aborted) return;
    change({ isRunning: false });
    if (verdict === 'passed' && !linked && isSameCode(program, withTerms(program, {})))
      tick([exerciseTick(id)]);
    const isLooking = useExercise.getState().watched !== watched;
    if (verdict !== 'failed' && !more && !isLooking)
      await watch({ program, trial: BASELINE, failure: null }, 'ended');
  } catch (error) {
    if (signal.aborted) return;
    const problem = error instanceof Error ? error.message : String(error);
    noteHung(scenario, problem);
    change({ isRunning: false, problem });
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
  const drawn = check?.now?.trials[seed - check.now.firstSeed];
  if (!drawn) return;
  const own = check.failures.get(seed) ?? null;
  const failure = own && check.now?.failure?.seed === seed ? check.now.failure : own;
  void watch({ program: check.program, trial: failure ?? drawn, failure }, failure ? 'paused' : 'playing');
}

/** Plays the code of the editor without faults, and without a check. */
export function runCalmly(): void {
  const { exercise, program } = useExercise.getState();
  if (!exercise) return;
  edit({});
  stopCheck();
  forgetHung(labOf(exercise, program).scenario);
  useExercise.setState({ tab: 'run', check: null });
  void watch({ program, trial: BASELINE, failure: null }, 'playing');
}
