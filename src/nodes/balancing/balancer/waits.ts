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
      ? wait('noHealthyServer', `{${me.id}} rejects requests, because it counts no server as healthy`)
      : waitForList(context, lookup);
  const absent = used.filter((id) => !reaches(id));
  if (absent.length === 0 || params.breaker) return null;

  const routes = `{${me.id}} still routes to ${absent.length > 2 ? 'dead servers' : linked(absent)}`;
  if (panic) return wait('panicMode', `${routes}: with so few healthy servers it is in panic mode`);
  if (params.probes) return wait('notDetectedYet', `${routes}, until enough health checks have failed`);
  const prober = nodes.find((node) => node.params.balancer === me.id && 'readinessFailures' in node.params);
  if (prober)
    return reaches(prober.id)
      ? wait('notDetectedYet', `${routes}, which {${prober.id}} still lists as ready`)
      : wait('proberAbsent', `${routes}: the probes come from ${describeAbsent(context, [prober.id])}`);
  if (lookup) return waitForList(context, lookup);
  return wait('noHealthChecks', `${routes}, because it runs no active health checks`);
}
