/** Opens runs of an exercise on screen, and seeks to a failure or its cause. */
import { endUsOf } from '../../../exercises/shared/fitting';
import { labOf } from '../../../exercises/shared/lab';
import type { CodeVerdict } from '../../../nodes/own-code/view';
import { createLog } from '../../../run/shared/log';
import { CODE_LAB } from '../../../scenario/system/types';
import { useDialogs } from '../../state/dialogs';
import { controller } from '../../state/run/controller';
import { clearHistory, useHistory } from '../../state/run/history';
import { defaultStartOf } from '../../state/run/run-position';
import { showStep } from '../../state/run/steps';
import { select, storeStep, useLab, type LabState } from '../../state/run/store';
import { dismissSearchResult } from '../../state/run/find-failure';
import { enterLab } from '../../features/share/open';
import { finishArrival, useShare } from '../../state/share';
import { askWhy } from '../../state/why/ask-why';
import { useWhy } from '../../state/why/store';
import { useExercise, type Finding, type WatchedRun } from '../../state/exercise';

/** Incremented whenever a run is closed, so that a pending `openRun` can tell that it is out of date. */
let runGeneration = 0;

/** Closes the run and clears the undo history, which must not lead to a run of different code. */
export function leaveRun(): void {
  runGeneration++;
  controller.leave();
  clearHistory();
  dismissSearchResult();
}

/** Opens a run: paused at its failure or its start, playing from its start, at its end, or at the time in the URL. */
export async function openRun(
  watched: WatchedRun,
  startMode: 'paused' | 'playing' | 'ended' | 'linked' = 'paused',
): Promise<void> {
  const { exercise } = useExercise.getState();
  if (!exercise) return;
  leaveRun();
  const generation = runGeneration;
  const isCurrent = (): boolean => generation === runGeneration;
  useExercise.setState({ watched });
  const { program, trial, failure } = watched;
  const lab = labOf(exercise, program);
  const log = createLog(trial.inputs);
  const spec = { ...defaultStartOf(lab, {}).spec, seed: trial.seed, log };
  const pausePoint =
    startMode === 'ended' ? { atUs: endUsOf(program), events: Number.MAX_SAFE_INTEGER } : failure;
  const at = pausePoint && { branch: log.current, us: pausePoint.atUs, events: pausePoint.events };
  const start = startMode === 'linked' ? undefined : { spec, at, playing: startMode === 'playing' };
  await enterLab(CODE_LAB + exercise.id, lab, isCurrent, null, { start });
  if (!isCurrent()) return;
  finishArrival(useShare.getState().awaitsGuide);
  if (startMode === 'playing')
    controller.callAt(endUsOf(program), () => {
      if (!isChangedByHand()) controller.pause();
    });
}

const isChangedByHand = (): boolean => useHistory.getState().past.length > 0;

/** Whether the failure is on screen exactly as it was opened, so that replacing it does not interrupt the user. */
export function isUntouched(failure: Finding): boolean {
  const { opened, life, position, step, selection } = useLab.getState();
  const { chain, replay } = useWhy.getState();
  if (useExercise.getState().watched?.failure !== failure) return false;
  const hasMoved = opened !== null && (life !== 'paused' || position.events !== failure.events);
  return (
    !hasMoved && !isChangedByHand() && !(step ?? selection ?? chain ?? replay ?? useDialogs.getState().open)
  );
}

/** The failure that the run has had up to its playhead. */
export function failureAtPlayhead({
  invariants: [invariant],
  spec,
  log,
}: Pick<LabState, 'invariants' | 'spec' | 'log'>): Finding | null {
  if (!invariant?.shows || invariant.brokenAtUs < 0 || !spec) return null;
  const { says, nodes, line, cause, sketch } = invariant.shows.picture as CodeVerdict['picture'];
  const inputs = log?.branches.find(({ id }) => id === log.current)?.inputs ?? [];
  return {
    seed: spec.seed,
    inputs,
    says,
    nodes,
    line,
    cause: cause ?? undefined,
    sketch: sketch ?? undefined,
    atUs: invariant.brokenAtUs,
    events: invariant.brokenAtEvent,
  };
}

/**
 * Picks up the failure of a run that did not come from a check, such as one from a link.
 * @returns a function that unsubscribes
 */
export function watchForFailure(): () => void {
  return useLab.subscribe((state) => {
    const { watched } = useExercise.getState();
    if (!watched || watched.failure || isChangedByHand()) return;
    const failure = failureAtPlayhead(state);
    if (!failure) return;
    useExercise.setState({ watched: { ...watched, trial: failure, failure } });
    if (state.life === 'running') void goToFailure();
  });
}

/** Discards the user's own actions in the run, and seeks to its failure. */
export async function goToFailure(): Promise<void> {
  const { watched } = useExercise.getState();
  await controller.leaveReplay?.();
  select(null);
  if (watched && isChangedByHand()) await openRun(watched);
  else if (watched?.failure) await controller.seek(watched.failure.atUs, watched.failure.events);
  storeStep(null);
}

export async function goToCause({ atUs, events }: NonNullable<Finding['cause']>): Promise<void> {
  await controller.seek(atUs, events);
  await showStep('event', null);
}

export async function explainFailure({ events }: Finding): Promise<void> {
  await goToFailure();
  await askWhy({ about: 'event', event: events });
}
