/** Why reads wait at an application, although the database could serve them. */
import type { Wait, WaitContext } from '../../display/index';
import type { ApplicationState } from './state';

/** A wait for the load of another request is normal while it is shorter than this. */
const LONG_WAIT_US = 500_000;

export function whyWaiting({ me, state, nowUs }: WaitContext<ApplicationState, unknown>): Wait | null {
  const isHeldUp = [...state.tasks.values()].some(
    ({ step, heldUpSinceUs }) =>
      step === 'getFromCache' && heldUpSinceUs >= 0 && nowUs - heldUpSinceUs > LONG_WAIT_US,
  );
  if (!isHeldUp) return null;
  const says = `reads at {${me.id}} wait for another request, which holds the lock to load their key`;
  return { reason: 'loadLocked', of: 'requests', says };
}
