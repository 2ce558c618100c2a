/** Requests that step through the protocol of a run, or ask for the words of a step. */
import type { RequestMessage, ToldStep } from '../protocol/messages';
import { stepBack, stepOn, stepThrough } from '../run/stepping/index';
import type { ShownRun } from './shown-run';

export { tellStep } from '../run/stepping/index';

/** Null when there is no such step. */
export function takeStep(
  run: ShownRun,
  { to, follows }: RequestMessage & { type: 'protocolStep' },
): ToldStep | null {
  const { session } = run;
  return run.happen(() => {
    if (to === 'next') return stepOn(session, follows);
    return to === 'previous' ? stepBack(session, follows) : stepThrough(session, to.afterUs);
  }, null);
}
