/** Sets up the point-of-no-return analysis for the run on screen, and plays a mitigation on a new branch. */
import { US_PER_S } from '../../../kernel/shared/time';
import { isSentRequest } from '../../../kernel/shared/sent-request';
import type { Futures, Mitigation } from '../../../report/shared/jobs';
import { findNoReturn, type NoReturnAnalysis } from '../../../report/shared/no-return/no-return';
import { formatTenthsOfSec, describePoint } from '../../../report/shared/no-return/no-return-words';
import { applyMitigation } from '../../../report/shared/no-return/mitigations';
import { currentBranch, freshInputId, withFork } from '../../../run/shared/log';
import { controller } from '../../state/run/controller';
import { recordUndoStep } from '../../state/run/history';
import { storeLog, useLab } from '../../state/run/store';
import { isReportRunOnScreen, setRunCaption } from '../../state/resilience/on-screen';
import { useReportRun } from '../../state/resilience/report-run';
import type { Analysis } from './use-analysis';

export interface NoReturnQuery extends Analysis<NoReturnAnalysis> {
  branch: string;
  /** The result, if the analysis has already run. */
  cachedResult?: NoReturnAnalysis;
}

/** The analysis whose mitigation was played last. */
let lastPlayed: NoReturnQuery | null = null;

/**
 * The analysis to run. It targets the latest invariant violation, unless requests are failing after a later input. If
 * the run on screen already shows a mitigation, returns the analysis that it came from.
 */
export function currentNoReturnQuery(): NoReturnQuery | null {
  const state = useLab.getState();
  if (useReportRun.getState().opened?.from === 'rescue' && isReportRunOnScreen(state)) return lastPlayed;
  const resumePoint = controller.resumePoint();
  if (!resumePoint) return null;
  const { log, ...spec } = resumePoint.spec;
  const nowUs = resumePoint.position.us;
  const inputs = currentBranch(log).inputs.filter(({ muted, atUs }) => !muted && atUs <= nowUs);
  const violated = state.invariants
    .filter(({ brokenAtUs }) => brokenAtUs >= 0)
    .sort((a, b) => a.brokenAtUs - b.brokenAtUs)
    .at(-1);
  const isFailing = state.narration?.rule === 'outage' || state.narration?.rule === 'errors';
  const invariantId =
    !violated ||
    (isFailing && inputs.some((input) => input.atUs > violated.brokenAtUs && !isSentRequest(input)))
      ? null
      : violated.id;
  const plan = { ...spec, inputs };
  return {
    plan,
    branch: log.current,
    coordinate: (runJob, onProgress) =>
      findNoReturn(plan, { nowUs, promise: invariantId }, runJob, { onProgress }),
  };
}

/** Plays a mitigation, from one second before it is applied. The original run is kept as a branch. */
export async function playMitigation(
  query: NoReturnQuery,
  analysis: NoReturnAnalysis,
  mitigation: Mitigation,
  point: Futures,
): Promise<void> {
  const currentLog = controller.resumePoint()?.spec.log;
  const inputs =
    currentLog && applyMitigation(query.plan.inputs, mitigation, point.atUs, freshInputId(currentLog));
  if (!inputs) return;
  const parent = currentLog.branches.find(({ id }) => id === query.branch) ?? currentBranch(currentLog);
  const title = `${mitigation.title.slice(0, 40)} at ${formatTenthsOfSec(point.atUs)}`;
  const fromUs = Math.max(0, point.atUs - US_PER_S);
  const log = withFork({ ...currentLog, current: parent.id }, title, inputs, Math.min(fromUs, parent.headUs));
  const response = await controller.requestSeek('setLog', { log }, false);
  if (!response) return;
  storeLog(response.log);
  recordUndoStep({ words: title, log: response.before });
  await controller.seek(fromUs);
  lastPlayed = { ...query, cachedResult: analysis };
  setRunCaption(
    'rescue',
    `${describePoint(mitigation.title, point, analysis.futures)}. This branch ${point.isOwnWell ? 'recovers' : 'does not recover'}.`,
  );
  controller.play();
}
