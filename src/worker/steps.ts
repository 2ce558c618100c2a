/** Handles single-stepping: moves a run by one protocol step, or drops, delays or duplicates a message in flight. */
import type { Answer, RequestMessage, NarratedStep } from '../protocol/messages';
import { currentBranch } from '../run/history/log';
import { stepBack, stepOn, stepThrough } from '../run/stepping/index';
import { meddle } from '../run/stepping/meddling';
import type { ShownRun } from './shown-run';

export { narrateStep } from '../run/stepping/index';

export function move(run: ShownRun, message: RequestMessage & { type: 'protocolStep' | 'meddle' }) {
  return message.type === 'meddle' ? meddleIn(run, message) : { narration: takeStep(run, message) };
}

/** Null when there is no such step. */
function takeStep(
  run: ShownRun,
  { to, follows }: RequestMessage & { type: 'protocolStep' },
): NarratedStep | null {
  const { session } = run;
  return run.happen(() => {
    if (to === 'next') return stepOn(session, follows);
    return to === 'previous' ? stepBack(session, follows) : stepThrough(session, to.afterUs);
  }, null);
}

function meddleIn(
  run: ShownRun,
  { act, step }: RequestMessage & { type: 'meddle' },
): Omit<Answer<'meddle'>, 'position'> {
  const { session } = run;
  const before = session.log;
  const narration = run.happen(() => meddle(session, act, step), null);
  run.marksChanged();
  const hasInput = session.branch.inputs !== currentBranch(before).inputs;
  return { before, log: session.log, forked: session.log.current !== before.current, hasInput, narration };
}
