/** Shows another branch beside the current one: dashed lines in the charts, and the time at which the two diverge. */
import type { Divergence, InputLog } from '../../../protocol/messages';
import { sharedUntilUs } from '../../../run/shared/log';
import { controller } from './controller';
import { shouldCompareAgain } from './divergence';
import { useLab, type LabState, type Overlay } from './store';
import { storeOverlay } from './store-actions';

/** Shows a branch in the charts, and searches for its first difference from the current branch. */
export async function compareWith(branch: string): Promise<void> {
  const { spec, log } = useLab.getState();
  const other = log?.branches.find(({ id }) => id === branch);
  if (!spec || !log || !other) return;
  stopComparing();
  const run = await controller.openHidden({ ...spec, log: { ...log, current: branch } });
  if (run === null) return;
  const overlay: Overlay = { branch, title: other.title, run, divergence: null, searchedUs: 0 };
  storeOverlay(overlay);
  void controller.tryRequest('runUntil', { us: other.headUs }, run);
  await findDivergence(overlay);
}

export function stopComparing(): void {
  storeOverlay(null);
}

async function findDivergence(before: Overlay): Promise<void> {
  const overlay = { ...before, searchedUs: useLab.getState().headUs };
  storeOverlay(overlay);
  const divergence: Divergence | null = await controller.tryRequest('diverge', { branch: overlay.branch });
  if (divergence && useLab.getState().overlay?.run === overlay.run) {
    storeOverlay({ ...overlay, divergence });
  }
}

/** Tells whether to search again. The two branches cannot differ before the end of their common inputs. */
function mayDivergeNow({ overlay, log }: LabState): boolean {
  return (
    overlay !== null &&
    log !== null &&
    shouldCompareAgain(overlay, sharedUntilUs(log, log.current, overlay.branch))
  );
}

/**
 * Updates the compared branch when the log changes.
 * @returns a function that unsubscribes
 */
export function watchOverlay(): () => void {
  return useLab.subscribe((state, before) => {
    if (before.overlay && before.overlay.run !== state.overlay?.run) controller.closeRun(before.overlay.run);
    if (state.overlay && state.log !== before.log) onLogChange(state, before);
    else if (state.overlay && mayDivergeNow(state)) void findDivergence(state.overlay);
  });
}

function onLogChange({ overlay, log }: LabState, before: LabState): void {
  if (!overlay || !log || !before.log) return;
  const current = log.current;
  if (current === overlay.branch) {
    // The compared branch has become the current one, and the other way round.
    const previousBranch = before.log.current;
    if (previousBranch !== current && log.branches.some(({ id }) => id === previousBranch))
      void compareWith(previousBranch);
    else stopComparing();
    return;
  }
  const other = inputsOf(log, overlay.branch);
  if (!other) stopComparing();
  else if (other !== inputsOf(before.log, overlay.branch)) void compareWith(overlay.branch);
  else if (inputsOf(log, current) !== inputsOf(before.log, before.log.current)) void findDivergence(overlay);
}

/** The inputs of a branch in a form that can be compared. */
function inputsOf(log: InputLog, id: string): string | undefined {
  const branch = log.branches.find((one) => one.id === id);
  return branch && `${branch.title} ${JSON.stringify(branch.inputs)}`;
}
