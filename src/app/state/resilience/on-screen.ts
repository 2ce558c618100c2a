/** Ties a caption from a resilience report to the run on screen. Another input or another run invalidates it. */
import { currentBranch } from '../../../run/history/log';
import { formatInput } from '../../../scenario/words';
import { runOf } from '../run/same-run';
import { useLab, type LabState } from '../run/store';
import { useOpenedRun, type WatchedFix } from './opened';

function inputsOf({ log }: LabState): string {
  return log
    ? currentBranch(log)
        .inputs.filter(({ muted }) => !muted)
        .map(formatInput)
        .join()
    : '';
}

export function sayOfRun(from: 'report' | 'rescue', text: string, fix?: WatchedFix): void {
  const state = useLab.getState();
  if (state.spec)
    useOpenedRun.setState({ opened: { from, text, run: runOf(state.spec), inputs: inputsOf(state), fix } });
}

export function isOnScreen(state: LabState): boolean {
  const { opened } = useOpenedRun.getState();
  return state.spec !== null && opened?.run === runOf(state.spec) && opened.inputs === inputsOf(state);
}

export function fixOnScreen(state: LabState): WatchedFix | undefined {
  const fix = useOpenedRun.getState().opened?.fix;
  return fix && isOnScreen(state) ? fix : undefined;
}
