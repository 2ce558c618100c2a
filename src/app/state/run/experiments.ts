/** Controls an experiment, a prepared run that checks a prediction: its run, its comparison run, and the verdict. */
import type { InputLog, RunSpec } from '../../../protocol/messages';
import { releasedRevision } from '../../../labs/index';
import { createLog, currentBranch } from '../../../run/shared/log';
import { experimentSetup } from '../../../scenario/lab/experiment';
import type { Experiment, Lab } from '../../../scenario/lab/types';
import { useShare } from '../share';
import { controller } from './controller';
import { notify, replaceLab, useLab, type ExperimentState, type LabState, type ResumePoint } from './store';
import { advanceExperiment, enterExperiment, returnToLab } from './store-actions';

const US_PER_S = 1_000_000;

function specFor(lab: Lab, experiment: Experiment, isComparison: boolean): RunSpec {
  const { inputs, ...setup } = experimentSetup(lab, experiment, isComparison);
  return { ...setup, log: createLog(inputs) };
}

/**
 * The lab in which to run an experiment. A link may have brought an older scenario of the lab, for which the experiment
 * was not made, so the current one is used. A scenario that the user has changed stays.
 */
function labForExperiment(lab: Lab): Lab {
  const { home } = useShare.getState();
  return home && releasedRevision(lab.scenario) !== null ? home.lab : lab;
}

/** Runs an experiment from the beginning. The current run is put aside and can be continued later. */
export async function startExperiment(experiment: Experiment): Promise<void> {
  const { lab: shownLab, trial, aside } = useLab.getState();
  if (!shownLab) return;
  const lab = labForExperiment(shownLab);
  const previousRun = trial ? aside : controller.resumePoint();
  const undoLabel = `start “${experiment.title}”`;
  if (!(await controller.openUndoable(undoLabel, { spec: specFor(lab, experiment, false) }))) return;
  replaceLab(lab);
  controller.setSpeed(experiment.pace ?? lab.scenario.pace);
  await attachExperiment(lab, { experiment, verdict: null }, previousRun);
}

/** Starts an experiment and shows a notice, for callers outside the story panel, which alone shows its progress. */
export async function startExperimentWithNotice(experiment: Experiment): Promise<void> {
  await startExperiment(experiment);
  if (useLab.getState().trial?.experiment !== experiment) return;
  const text = `${experiment.title}: running, with a result at ${experiment.untilSec} s.`;
  notify(text, 'calm', undefined, experiment.id);
}

/**
 * Completes an experiment after its run has been opened: it adds the run for comparison, and a verdict if there is
 * none yet.
 */
async function attachExperiment(
  lab: Lab,
  { experiment, verdict }: Omit<ExperimentState, 'beside'>,
  aside: ResumePoint | null,
): Promise<void> {
  enterExperiment({ experiment, verdict, beside: null }, aside);
  if (!verdict) awaitVerdict(experiment);
  if (experiment.beside) await startComparisonRun(lab, experiment, experiment.beside);
}

/** Restores everything around a run that is on screen again, such as its experiment. */
export async function restoreContext({ lab, speed, trial, aside }: ResumePoint): Promise<void> {
  returnToLab(lab);
  controller.setSpeed(speed, useLab.getState().hasChosenSpeed);
  if (trial) await attachExperiment(lab, trial, aside);
}

async function startComparisonRun(
  lab: Lab,
  experiment: Experiment,
  beside: NonNullable<Experiment['beside']>,
): Promise<void> {
  const run = await controller.openHidden(specFor(lab, experiment, true));
  if (run === null) return;
  advanceExperiment(experiment, { beside: { run, title: beside.title } });
  await controller.tryRequest('runUntil', { us: experiment.untilSec * US_PER_S }, run);
}

function awaitVerdict(experiment: Experiment): void {
  controller.callAt(experiment.untilSec * US_PER_S, () => void judge(experiment));
}

/**
 * Reopens the comparison run when the worker is replaced, and discards a verdict when earlier inputs change.
 * @returns a function that unsubscribes
 */
export function watchExperiment(): () => void {
  return useLab.subscribe((state, before) => {
    const { lab, trial, aside, workers } = state;
    // Only the worker has been replaced, and the run continues.
    if (lab && trial && workers !== before.workers) void attachExperiment(lab, trial, aside);
    else if (trial?.verdict && isPastChanged(state, before, trial.experiment)) {
      advanceExperiment(trial.experiment, { verdict: null });
      awaitVerdict(trial.experiment);
    }
  });
}

/**
 * Tells whether the past of a verdict has changed. A verdict depends on everything before it, so it must be repeated.
 */
function isPastChanged({ log, opened }: LabState, before: LabState, { untilSec }: Experiment): boolean {
  if (!log || !before.log || opened !== before.opened) return false;
  if (currentBranch(log).inputs === currentBranch(before.log).inputs) return false;
  return inputsUntil(log, untilSec * US_PER_S) !== inputsUntil(before.log, untilSec * US_PER_S);
}

/** The inputs that can have an effect up to a time. */
function inputsUntil(log: InputLog, us: number): string {
  const inputs = currentBranch(log).inputs.filter(({ atUs }) => atUs <= us);
  return JSON.stringify(inputs.map((input) => ({ ...input, untilUs: Math.min(input.untilUs ?? us, us) })));
}

/** Computes the verdict at the end of the experiment, from both runs at exactly the same time. */
async function judge(experiment: Experiment): Promise<void> {
  const { trial, labId } = useLab.getState();
  if (trial?.experiment !== experiment || trial.verdict) return;
  const us = experiment.untilSec * US_PER_S;
  await controller.seek(us);
  const beside = trial.beside?.run ?? null;
  if (beside !== null) await controller.tryRequest('runUntil', { us }, beside);
  const judged = await controller.request('judge', { lab: labId, experiment: experiment.id, beside });
  if (!judged) return;
  const verdict = isChanged(experiment) ? { ...judged, says: `${judged.says} ${CHANGED_WARNING}` } : judged;
  advanceExperiment(experiment, { verdict });
  const sentence = verdict.says.charAt(0).toUpperCase() + verdict.says.slice(1);
  notify(
    `${experiment.title}: ${verdict.held ? 'held' : 'did not hold'}. ${sentence}`,
    verdict.held ? 'calm' : 'bad',
    undefined,
    experiment.id,
  );
}

const CHANGED_WARNING = 'But you have changed this run, so it is no longer the run of the experiment.';

/** Tells whether the run of an experiment has inputs, up to its end, that do not belong to the experiment. */
function isChanged(experiment: Experiment): boolean {
  const { lab, log } = useLab.getState();
  if (!lab || !log) return false;
  const us = experiment.untilSec * US_PER_S;
  return inputsUntil(log, us) !== inputsUntil(specFor(lab, experiment, false).log, us);
}

/** Goes directly to the verdict. */
export async function skipToVerdict(): Promise<void> {
  const { trial } = useLab.getState();
  if (!trial || trial.verdict) return;
  await controller.runUntil(trial.experiment.untilSec * US_PER_S);
  await judge(trial.experiment);
}

/** Returns to the run that was put aside. */
export async function leaveExperiment(): Promise<void> {
  const { trial, aside } = useLab.getState();
  if (!trial || !aside) return;
  const start = { spec: aside.spec, at: aside.position, playing: false };
  if (await controller.openUndoable(`leave “${trial.experiment.title}”`, start)) await restoreContext(aside);
}
