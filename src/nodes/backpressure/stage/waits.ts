/** Why items wait in a stage of a pipeline, or in front of it. */
import { stateOf } from '../../../kernel/index';
import type { Wait, WaitContext } from '../../display/index';
import { buffered } from '../../../patterns/backpressure/index';
import { waitForAbsent } from '../../display/waits';
import { STAGE } from '../kinds';
import type { StageContext, StageState } from './state';

/** Only a buffer that fills is news: a worker often waits for the next stage for a moment. */
export function whyWaiting(context: WaitContext<StageState, StageContext['params']>): Wait | null {
  const { me, state, params } = context;
  const of = { metric: 'buffered' };
  const says = `{${me.id}} cannot pass its items on to`;
  const absent = waitForAbsent(context, [params.downstream], { reason: 'nextStageAbsent', of, says });
  if (absent || state.blocked === 0 || buffered(state.buffer) < params.bound / 2) return absent;
  const next = context.nodes
    .flatMap((one) => (one.id === params.downstream ? (stateOf(one, STAGE) ?? []) : []))
    .at(0);
  if (next?.busy === 0 && next.blocked === 0 && state.unanswered.size > 0)
    return {
      reason: 'resendTimeout',
      of,
      says: `{${me.id}} waits for its resend timeout, since an item to {${params.downstream}} got lost`,
    };
  return {
    reason: 'backpressure',
    of,
    says: `backpressure from {${params.downstream}} blocks the workers of {${me.id}}`,
  };
}
