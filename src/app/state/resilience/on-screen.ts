/** Ties a caption from a resilience report to the run on screen. Another input or another run invalidates it. */
import { currentBranch } from '../../../run/shared/log';
import { formatInput } from '../../../scenario/text/words';
import { runIdentity } from '../run/same-run';
import { useLab, type LabState } from '../run/store';
import { showReportRun, useReportRun, type WatchedFix } from './report-run';

function inputsOf({ log }: LabState): string {
  return log
    ? currentBranch(log)
        .inputs.filter(({ muted }) => !muted)
        .map(formatInput)
        .join()
    : '';
}

export function setRunCaption(from: 'report' | 'rescue', text: string, fix?: WatchedFix): void {
  const state = useLab.getState();
  if (state.spec) showReportRun({ from, text, run: runIdentity(state.spec), inputs: inputsOf(state), fix });
}

export function isReportRunOnScreen(state: LabState): boolean {
  const { opened } = useReportRun.getState();
  return state.spec !== null && opened?.run === runIdentity(state.spec) && opened.inputs === inputsOf(state);
}

export function fixOnScreen(state: LabState): WatchedFix | undefined {
  const fix = useReportRun.getState().opened?.fix;
  return fix && isReportRunOnScreen(state) ? fix : undefined;
}
