/** Handles single-stepping: moves a run by one protocol step, or drops, delays or duplicates a message in flight. */
import type { ResponseOf, RequestMessage, NarratedStep } from '../protocol/messages';
import { currentBranch } from '../run/shared/log';
import { stepBack, stepForward, stepToReaction } from '../run/stepping/index';
import { actOnMessage } from '../run/stepping/message-actions';
import type { HostedRun } from './hosted-run';

export { narrateStep } from '../run/stepping/index';

export function handleStepRequest(
  run: HostedRun,
  message: RequestMessage & { type: 'protocolStep' | 'meddle' },
) {
  return message.type === 'meddle' ? meddleIn(run, message) : { narration: takeStep(run, message) };
}

/** Null when there is no such step. */
function takeStep(
  run: HostedRun,
  { to, follows }: RequestMessage & { type: 'protocolStep' },
): NarratedStep | null {
  const { session } = run;
  return run.catchStop(() => {
    if (to === 'next') return stepForward(session, follows);
    return to === 'previous' ? stepBack(session, follows) : stepToReaction(session, to.afterUs);
  }, null);
}

function meddleIn(
  run: HostedRun,
  { act, step }: RequestMessage & { type: 'meddle' },
): Omit<ResponseOf<'meddle'>, 'position'> {
  const { session } = run;
  const before = session.log;
  const narration = run.catchStop(() => actOnMessage(session, act, step), null);
  run.resendMarks();
  const hasInput = session.branch.inputs !== currentBranch(before).inputs;
  return { before, log: session.log, forked: session.log.current !== before.current, hasInput, narration };
}
