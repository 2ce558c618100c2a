/** Why reads wait or fail at an application, although cache and database are running. */
import type { Wait, WaitContext } from '../../display/index';
import type { ApplicationContext, ApplicationState } from './state';

/** A wait for the load of another request is normal while it is shorter than this. */
const LONG_WAIT_US = 500_000;

type Context = WaitContext<ApplicationState, ApplicationContext['params']>;

/** A stampede keeps itself going: no load gets through the overloaded database, so the cache is never filled. */
function isStampeding({ params: { cache, database }, lately, reaches }: Context): boolean {
  const isOverloaded = lately('requests.rejected', database) > 0 && lately('needlessLoads') > 0;
  return isOverloaded && lately('requests.completed') === 0 && reaches(cache) && reaches(database);
}

export function whyWaiting(context: Context): Wait | null {
  const { me, state, params, nowUs } = context;
  if (isStampeding(context)) {
    const says = `{${params.cache}} stays empty: each miss queries {${params.database}} again, so no query returns in time`;
    return { reason: 'stampede', of: 'requests', says };
  }
  const isHeldUp = [...state.tasks.values()].some(
    ({ step, heldUpSinceUs }) =>
      step === 'getFromCache' && heldUpSinceUs >= 0 && nowUs - heldUpSinceUs > LONG_WAIT_US,
  );
  if (!isHeldUp) return null;
  const says = `reads at {${me.id}} wait for another request, which holds the lock to load their key`;
  return { reason: 'loadLocked', of: 'requests', says };
}
