/**
 * Pins a run as the baseline with which the current run is compared. The baseline keeps its knobs. When the user
 * changes a knob, the current run is simulated again from the start.
 */
import type { Clip, InputLog, RunSpec } from '../../../protocol/messages';
import { changeBranch, createLog, currentBranch } from '../../../run/shared/log';
import { controller } from './controller';
import { shouldCompareAgain } from './divergence';
import { divertSettings } from './divert-settings';
import { markSameRun } from './same-run';
import { notify, knobAliases, knobValue, useLab, type Baseline } from './store';
import { storeBaseline } from './store-actions';

/** The two runs differ in the knobs with which they start, so they can differ from time 0 on. */
const START_US = 0;

/** Tells whether an input changes a knob. */
export function isKnobChange({ action }: Clip['input']): boolean {
  return action === 'set';
}

/**
 * Pins the current run.
 * @param shared whether inputs to the current run apply to the pinned run too
 * @returns whether it could be pinned
 */
export async function pinBaseline(shared: boolean): Promise<boolean> {
  const resumePoint = controller.resumePoint();
  if (!resumePoint) return false;
  const { inputs } = currentBranch(resumePoint.spec.log);
  return openBaseline({ ...resumePoint.spec, log: createLog(inputs) }, shared);
}

export async function openBaseline(spec: RunSpec, shared: boolean): Promise<boolean> {
  const run = await controller.openHidden(spec);
  if (run === null) {
    unpinBaseline();
    return false;
  }
  storeBaseline({ run, title: 'before', spec, shared, divergence: null, searchedUs: 0 });
  controller.pinnedRun.attach(run);
  controller.refresh();
  void findDivergence();
  return true;
}

export function unpinBaseline(): void {
  storeBaseline(null);
}

/** Chooses whether inputs to the current run apply to the pinned run too. */
export async function shareInputs(shared: boolean): Promise<void> {
  const { baseline } = useLab.getState();
  if (!baseline) return;
  storeBaseline({ ...baseline, shared });
  if (shared) await copyInputsToBaseline();
}

/** Applies the inputs of the current run to the pinned run. The pinned run keeps its own knobs. */
async function copyInputsToBaseline(): Promise<void> {
  const { baseline, log } = useLab.getState();
  if (!baseline || !log) return;
  const baselineKnobInputs = currentBranch(baseline.spec.log).inputs.filter(isKnobChange);
  const shared = currentBranch(log).inputs.filter((input) => !isKnobChange(input));
  const spec = {
    ...baseline.spec,
    log: createLog([...baselineKnobInputs, ...shared].sort((a, b) => a.atUs - b.atUs)),
  };
  storeBaseline({ ...baseline, spec });
  await controller.tryRequest('setLog', { log: spec.log }, baseline.run);
  controller.refresh();
}

/** Exchanges the current run and the pinned run. */
export async function swapWithBaseline(): Promise<void> {
  const { baseline } = useLab.getState();
  const resumePoint = controller.resumePoint();
  if (!baseline || !resumePoint) return;
  const { inputs } = currentBranch(resumePoint.spec.log);
  const pinned = { ...resumePoint.spec, log: createLog(inputs) };
  if (await openAtCurrentTime(baseline.spec, 'swap runs')) await openBaseline(pinned, baseline.shared);
}

/**
 * Starts the run with other knobs. Without a pinned run, it starts from the beginning. With a pinned run, it repeats
 * all inputs up to the current time.
 * @param changed the changed knobs; by default all. Earlier inputs that change them are left out
 */
export async function restartWithKnobs(knobs: RunSpec['knobs'], changed?: readonly string[]): Promise<void> {
  if (divertSettings(knobs)) return;
  const { baseline, trial } = useLab.getState();
  await (baseline && !trial ? replayWithKnobs(knobs, changed) : controller.restart(knobs));
}

/** Applies settings from the start of the run, which keeps the user's faults and its time, and says so. */
export async function replayWithSettings(
  title: string,
  values: RunSpec['knobs'],
  undoLabel?: string,
): Promise<void> {
  const state = useLab.getState();
  if (Object.entries(values).every(([target, value]) => knobValue(state, target) === value)) return;
  if (divertSettings(values)) return;
  const isReplayed = await replayWithKnobs(
    { ...state.spec?.knobs, ...values },
    Object.keys(values),
    undoLabel,
  );
  // *Before and after* says so itself.
  if (isReplayed && !state.baseline)
    notify(`“${title}” applies from the start, so the run was replayed.`, 'calm', undefined, 'replay');
}

/** Repeats the run up to the current time with other knobs, as one undo step. @returns whether that worked */
export async function replayWithKnobs(
  knobs: RunSpec['knobs'],
  changed?: readonly string[],
  undoLabel = 'other settings',
  numbers = useLab.getState().spec?.numbers,
): Promise<boolean> {
  const state = useLab.getState();
  const resumePoint = controller.resumePoint();
  if (!resumePoint) return false;
  const { inputs } = currentBranch(resumePoint.spec.log);
  const isReplaced = (input: Clip['input']): boolean =>
    isKnobChange(input) &&
    (!changed || changed.some((target) => knobAliases(state, target).has(input.target)));
  const log = changeBranch(resumePoint.spec.log, { inputs: inputs.filter((input) => !isReplaced(input)) });
  return openAtCurrentTime(
    markSameRun({ ...resumePoint.spec, knobs, log, numbers }, resumePoint.spec),
    undoLabel,
  );
}

/** Opens another run at the time of the current run. */
async function openAtCurrentTime(spec: RunSpec, undoLabel: string): Promise<boolean> {
  const resumePoint = controller.resumePoint();
  if (!resumePoint) return false;
  const { life } = useLab.getState();
  const at = { branch: spec.log.current, us: resumePoint.position.us, events: Number.MAX_SAFE_INTEGER };
  return controller.openUndoable(undoLabel, { spec, at, playing: life === 'running' });
}

async function findDivergence(): Promise<void> {
  const { baseline, spec, log, headUs } = useLab.getState();
  if (!baseline) return;
  const updateBaseline = (found: Partial<Baseline>): void => {
    const current = useLab.getState().baseline;
    if (current?.run === baseline.run) storeBaseline({ ...current, ...found });
  };
  updateBaseline({ searchedUs: headUs });
  if (spec && log && isSameRun({ ...spec, log }, baseline.spec)) {
    updateBaseline({ divergence: { first: null, effect: null } });
    return;
  }
  const divergence = await controller.tryRequest('divergeFrom', { beside: baseline.run });
  if (divergence) updateBaseline({ divergence });
}

/** Tells whether two specifications give the same run. */
function isSameRun(a: RunSpec, b: RunSpec): boolean {
  const fingerprint = ({ knobs, seed, log }: RunSpec): string =>
    JSON.stringify([Object.entries(knobs).sort(), seed, currentBranch(log).inputs]);
  return fingerprint(a) === fingerprint(b);
}

/** Goes to the time at which the current run and the compared run diverge. */
export async function goToDivergence(us: number | undefined): Promise<void> {
  if (us !== undefined) await controller.seek(us);
  else if (useLab.getState().baseline ?? useLab.getState().overlay)
    notify('The two runs are the same so far.');
  else notify('There is no run to compare with: turn on “Before and after” first.');
}

/**
 * Keeps the pinned run and its comparison up to date as the current run, its inputs or the worker change.
 * @returns a function that unsubscribes
 */
export function watchBaseline(): () => void {
  return useLab.subscribe((state, before) => {
    const { baseline } = state;
    if (before.baseline && before.baseline.run !== baseline?.run) {
      controller.closeRun(before.baseline.run);
      if (!baseline) controller.pinnedRun.attach(null);
    }
    if (!baseline || baseline.run !== before.baseline?.run) return;
    if (state.labId !== before.labId) unpinBaseline();
    else if (state.workers !== before.workers) void openBaseline(baseline.spec, baseline.shared);
    else if (state.opened !== before.opened && state.opened) void onRunChanged(baseline);
    else if (isEdited(state.log, before.log)) void onRunChanged(baseline);
    else if (shouldCompareAgain(baseline, START_US)) void findDivergence();
  });
}

async function onRunChanged({ shared }: Baseline): Promise<void> {
  if (shared && !useLab.getState().trial) await copyInputsToBaseline();
  await findDivergence();
}

/** Tells whether the inputs of the current branch have changed. */
function isEdited(log: InputLog | null, before: InputLog | null): boolean {
  if (!log || !before || log === before) return false;
  return currentBranch(log).inputs !== currentBranch(before).inputs;
}
