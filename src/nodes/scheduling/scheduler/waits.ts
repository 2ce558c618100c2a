/** Why jobs that are due are not launched. */
import { stateOf } from '../../../kernel/index';
import type { Wait, WaitContext } from '../../display/index';
import { waitForLock } from '../../leases/waits';
import { waitForAbsent } from '../../display/waits';
import { SCHEDULER } from '../kinds';
import type { SchedulerContext, SchedulerState } from './state';

export function whyWaiting(context: WaitContext<SchedulerState, SchedulerContext['params']>): Wait | null {
  const { me, state, params, nodes } = context;
  const of = { metric: 'launchesFailed' };
  if (state.leasing.lease.mode === 'holding') {
    const says = `{${me.id}} cannot launch runs without`;
    return waitForAbsent(context, [params.store, params.queue], { reason: 'cannotLaunch', of, says });
  }
  const isLed = nodes.some(
    (node) => node.pauses === 0 && stateOf(node, SCHEDULER)?.leasing.lease.mode === 'holding',
  );
  const wait = isLed ? null : waitForLock(context, params.locks, 'lease');
  return wait && { ...wait, of };
}
