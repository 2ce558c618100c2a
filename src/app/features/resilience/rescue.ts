/** The trouble that is asked about, and the branch in which it is rescued. */
import { US_PER_S } from '../../../kernel/time';
import type { Futures, Mitigation } from '../../../run/resilience/jobs';
import { findNoReturn, type NoReturnAnalysis } from '../../../run/resilience/no-return';
import { formatMoment, describePoint } from '../../../run/resilience/no-return-words';
import { applyMitigation } from '../../../run/resilience/mitigations';
import { currentBranch, freshInputId, withFork } from '../../../run/history/log';
import { controller } from '../../state/run/controller';
import { recordUndoStep } from '../../state/run/history';
import { useLab } from '../../state/run/store';
import { isReportRunOnScreen, setRunCaption } from '../../state/resilience/on-screen';
import { useReportRun } from '../../state/resilience/opened';
import type { Work } from './use-work';

export interface Question extends Work<NoReturnAnalysis> {
  branch: string;
  known?: NoReturnAnalysis;
}

/** The question whose rescue was played last. */
let played: Question | null = null;

/** The newest broken invariant, unless requests fail after a later input. On a rescue, the question behind it. */
export function questionNow(): Question | null {
  const state = useLab.getState();
  if (useReportRun.getState().opened?.from === 'rescue' && isReportRunOnScreen(state)) return played;
  const place = controller.resumePoint();
  if (!place) return null;
  const { log, ...spec } = place.spec;
  const nowUs = place.position.us;
  const inputs = currentBranch(log).inputs.filter(({ muted, atUs }) => !muted && atUs <= nowUs);
  const broken = state.invariants
    .filter(({ brokenAtUs }) => brokenAtUs >= 0)
    .sort((a, b) => a.brokenAtUs - b.brokenAtUs)
    .at(-1);
  const isFailing = state.narration?.rule === 'outage' || state.narration?.rule === 'loses';
  const invariantId =
    !broken || (isFailing && inputs.some(({ atUs }) => atUs > broken.brokenAtUs)) ? null : broken.id;
  const plan = { ...spec, inputs };
  return {
    plan,
    branch: log.current,
    lead: (ask, onProgress) => findNoReturn(plan, { nowUs, promise: invariantId }, ask, { onProgress }),
  };
}

/** Plays a rescue from a second before it. The run that went wrong stays as a branch. */
export async function playRescue(
  question: Question,
  found: NoReturnAnalysis,
  rescue: Mitigation,
  point: Futures,
): Promise<void> {
  const before = controller.resumePoint()?.spec.log;
  const inputs = before && applyMitigation(question.plan.inputs, rescue, point.atUs, freshInputId(before));
  if (!inputs) return;
  const parent = before.branches.find(({ id }) => id === question.branch) ?? currentBranch(before);
  const title = `${rescue.title.slice(0, 40)} at ${formatMoment(point.atUs)}`;
  const fromUs = Math.max(0, point.atUs - US_PER_S);
  const log = withFork({ ...before, current: parent.id }, title, inputs, Math.min(fromUs, parent.headUs));
  const answer = await controller.requestSeek('setLog', { log }, false);
  if (!answer) return;
  useLab.setState({ log: answer.log });
  recordUndoStep({ words: title, log: answer.before });
  await controller.seek(fromUs);
  played = { ...question, known: found };
  setRunCaption(
    'rescue',
    `${describePoint(rescue.title, point, found.futures)}. This branch ends ${point.isOwnWell ? 'well' : 'badly'}.`,
  );
  controller.play();
}
