/** Why a service turns requests away, or keeps them waiting for a dependency that fails. */
import { policyStateOf } from '../../../kernel/index';
import type { Wait, WaitContext } from '../../display/index';
import { viewBreaker } from '../../../patterns/circuit-breaker/index';
import { CIRCUIT_BREAKER } from '../../toolkit/kinds';
import { counted, lasting } from '../../wording/phrases';
import { policyKey } from './dependencies';
import type { ServiceState } from './state';
import { sidecarImpact } from './sidecar-words';
import { waitForList } from '../../display/waits';

function waitForBreaker({ me, state, lately, latelyUs }: WaitContext<ServiceState, unknown>): Wait | null {
  for (const to of state.dependencies) {
    const breaker = policyStateOf(me, policyKey(state.dependencies, to), CIRCUIT_BREAKER)?.breaker;
    if (breaker?.mode !== 'closed' || breaker.window.kind !== 'time') continue;
    const { windowUs, failureRatio: threshold } = breaker.settings;
    const { calls, failed, failureRatio, callsNeeded } = viewBreaker(breaker);
    // A window that is still filling will soon hold enough calls.
    const expected = (lately('requests.arrived') * windowUs) / latelyUs;
    if (failed === 0 || failureRatio < threshold || Math.max(calls, expected) >= callsNeeded) continue;
    const says = `the breaker of {${me.id}} stays closed: its ${lasting(windowUs)} window holds fewer than ${counted(callsNeeded, 'call')}`;
    return { reason: 'windowTooEmpty', of: 'requests', says };
  }
  return null;
}

export function whyWaiting(context: WaitContext<ServiceState, unknown>): Wait | null {
  const { me, state, lately } = context;
  // A sidecar that has just started lacks its routes too, but no request has met it yet.
  const trouble =
    lately('requests.failed') + lately('requests.rejected') > 0 ? sidecarImpact(state.sidecar) : null;
  if (trouble !== null)
    return { reason: 'sidecarFails', of: 'requests', says: trouble.replace('{me}', `{${me.id}}`) };
  return waitForList(context, state.lookup) ?? waitForBreaker(context);
}
