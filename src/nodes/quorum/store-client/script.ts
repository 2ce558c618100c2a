/**
 * Clients that follow one script. All of them have the same operations at the same times, independent of the answers.
 */
import { US_PER_MS, type Context } from '../../../kernel/index';
import { scaleSessions, scripted } from '../../toolkit/client-sessions';
import { timeUs } from '../../toolkit/params/distribution';
import type { StoreClientState } from './state';
import type { storeClientParams } from './params';

type StoreContext = Context<typeof storeClientParams>;

/** The purpose of a random draw of a session. Each session has its own part of the script. */
export function purposeIn({ params }: StoreContext, purpose: string, place: number): string {
  return params.script === 0 ? purpose : scripted(params.script, `${purpose} ${place}`);
}

/**
 * A session starts an operation now, and the next one after the timeout and a pause. An operation is still open
 * then only if the timeout was shortened. It is given up.
 */
export function goOnByScript(ctx: StoreContext, state: StoreClientState, place: number): void {
  const { timeoutMs, thinkTimeMs, thinkShape } = ctx.params;
  const pauseUs = ctx.sample(purposeIn(ctx, 'pause', place), timeUs(thinkTimeMs, thinkShape, 1));
  ctx.setTimer('think', (timeoutMs * US_PER_MS + pauseUs) / scaleSessions(ctx).pace, place);
  if (state.durable.open[place] !== null) ctx.cancelCall(state.calls.get(place) ?? 0);
}
