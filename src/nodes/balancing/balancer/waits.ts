/** Why a balancer sends requests to servers that cannot respond, or to none. */
import type { Wait, WaitContext } from '../../display/index';
import { getsRequests } from '../../../patterns/health/index';
import { linked } from '../../wording/phrases';
import { describeAbsent, waitForList } from '../../display/waits';
import type { BalancerContext } from './fleet';
import type { BalancerNodeState } from './state';

export function whyWaiting(context: WaitContext<BalancerNodeState, BalancerContext['params']>): Wait | null {
  const { me, state, params, nodes, reaches, lately } = context;
  if (lately('requests.arrived') === 0) return null;
  const { candidates, health, panic, lookup } = state.fleet;
  const wait = (reason: string, says: string): Wait => ({ reason, of: 'requests', says });
  const used = candidates.filter((_, index) => getsRequests(health[index], panic)).map(({ id }) => id);
  if (used.length === 0)
    return candidates.length > 0
      ? wait('noHealthyServer', `{${me.id}} had no healthy server`)
      : waitForList(context, lookup);
  const absent = used.filter((id) => !reaches(id));
  if (absent.length === 0 || params.breaker) return null;

  const routes = `{${me.id}} still routed to ${absent.length > 2 ? 'dead servers' : linked(absent)}`;
  if (panic) return wait('panicMode', `${routes}, as too few healthy servers had put it in panic mode`);
  if (params.probes) return wait('notDetectedYet', `${routes}, until enough health checks had failed`);
  const prober = nodes.find((node) => node.params.balancer === me.id && 'readinessFailures' in node.params);
  if (prober)
    return reaches(prober.id)
      ? wait('notDetectedYet', `${routes}, which {${prober.id}} still listed as ready`)
      : wait('proberAbsent', `${routes}, as the probes came from ${describeAbsent(context, [prober.id])}`);
  if (lookup) return waitForList(context, lookup);
  return wait('noHealthChecks', `${routes}, as it ran no active health checks`);
}
