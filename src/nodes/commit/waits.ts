/** Why transactions wait, and the requests that need their locks. */
import type { Wait, WaitContext } from '../display/index';
import { waitForAbsent } from '../display/waits';
import type { CoordinatorContext } from './commit-coordinator/state';
import type { ParticipantContext, ParticipantState } from './commit-participant/state';
import { countsOf } from './commit-participant/summary';

export function whyCoordinatorWaits(
  context: WaitContext<unknown, CoordinatorContext['params']>,
): Wait | null {
  const { params, members } = context;
  if (params.majority) return null;
  const says = 'no transaction can commit without the vote of';
  return waitForAbsent(context, members(params.participants), {
    reason: 'voteMissing',
    of: 'requests',
    says,
  });
}

export function whyParticipantWaits(
  context: WaitContext<ParticipantState, ParticipantContext['params']>,
): Wait | null {
  const { me, state, params, lately } = context;
  const timesOut = lately('lockTimeouts') > 0;
  const inDoubt: Wait = {
    reason: 'inDoubt',
    of: timesOut ? 'requests' : { metric: 'blocked' },
    says: `{${me.id}} voted yes, and ${params.keepsLocks ? 'holds its locks' : 'is in doubt'} until it hears from`,
  };
  return (
    (countsOf(state).inDoubt > 0 ? waitForAbsent(context, [params.coordinator], inDoubt) : null) ??
    (timesOut
      ? {
          reason: 'lockTimeouts',
          of: 'requests',
          says: `requests at {${me.id}} wait too long for the locks that transactions hold`,
        }
      : null)
  );
}
