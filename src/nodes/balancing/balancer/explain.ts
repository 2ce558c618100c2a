/** Why a balancer picks a server, or none, for a request that the user follows. */
import type { BalancerState, ServerView } from '../../../patterns/balancing/index';
import { expectedLatencyMs } from '../../../patterns/balancing/peak-ewma';
import { clientFields } from '../../toolkit/client-fields';
import { counted, linked, type Explanation } from '../../wording/phrases';
import type { BalancerContext } from './fleet';
import type { BalancerNodeState } from './state';
import { lineLength, type Request } from './waiting';

function reasonFor(
  { params, nowUs }: BalancerContext,
  { memory, pool }: BalancerState,
  servers: readonly ServerView[],
  index: number,
  client: number,
): string {
  const { load, weight } = servers[index];
  const eligible = servers.filter((_, i) => pool.eligible[i]);
  const asOf = params.loadSource === 'probes' ? ' as last reported' : '';
  if (eligible.length === 1) return 'it is the only server available';
  switch (memory.strategy) {
    case 'roundRobin':
      return 'it is next in the round robin';
    case 'weightedInterleaved':
    case 'weightedSmooth':
      return `it is next, and its weight gives it ${weight} of every ${eligible.reduce((sum, one) => sum + one.weight, 0)} turns`;
    case 'random':
      return `a random draw among ${eligible.length} servers`;
    case 'leastConnections':
      return `it ${eligible.filter((one) => one.load === load).length > 1 ? 'is tied for' : 'has'} the fewest requests in flight${asOf} (${load})`;
    case 'powerOfTwo': {
      const other = pool.drawn.find((one) => one !== index);
      if (other === undefined) return 'both random draws fell on it';
      return `of two random servers, it has ${load} in flight${asOf} and {${servers[other].id}} has ${servers[other].load}`;
    }
    case 'ipHash':
      return `client ${client} hashes to it`;
    case 'moduloHash':
      return `the hash of client ${client}, modulo ${eligible.length} servers, points to it`;
    case 'consistentHash':
      return `clockwise from client ${client} on the ring, it is the first server`;
    case 'consistentHashBounded':
      return `clockwise from client ${client} on the ring, it is the first server below the load bound`;
    case 'peakEwma': {
      const latencyMs = expectedLatencyMs(memory, index, 0, nowUs);
      if (latencyMs === 0) return 'its latency is not measured yet';
      return `it has the lowest latency × load (${Number(latencyMs.toPrecision(2))} ms × ${counted(load + 1, 'request')})`;
    }
  }
}

export function describePick(
  ctx: BalancerContext,
  { fleet, canaryBalancer }: BalancerNodeState,
  balancer: BalancerState,
  index: number,
  { message, refusedBy }: Request,
): Explanation {
  const { candidates, health, panic } = fleet;
  const picks = `{${ctx.id}} picks {${candidates[index].id}}`;
  if (refusedBy.length > 0) return ['picked', `${picks} instead: it could not call ${linked(refusedBy)}.`];
  if (balancer === canaryBalancer)
    return [
      'picked',
      `${picks}: the canary is set to get ${Math.round(100 * ctx.params.canaryRatio)} % of the traffic.`,
    ];
  const reason = reasonFor(ctx, balancer, candidates, index, clientFields(message).client ?? 0);
  const out = candidates.filter((_, i) => ['unhealthy', 'ejected'].includes(health[i].mode));
  const skipped =
    out.length === 0
      ? ''
      : ` ${out.length > 1 ? `${out.length} servers are` : `{${out[0].id}} is`} out of rotation.`;
  return ['picked', `${picks}: ${reason}.${panic ? ' Panic mode ignores health.' : skipped}`];
}

export function describeNoPick(
  { id, params }: BalancerContext,
  { line }: BalancerNodeState,
  { refusedBy }: Request,
  { someUsable, isQueued }: { someUsable: boolean; isQueued: boolean },
): Explanation {
  const full = `every server is at its limit of ${counted(params.atOnce, 'request')}`;
  if (isQueued) return ['queued', `{${id}} queues the request at position ${lineLength(line)}: ${full}.`];
  const none =
    refusedBy.length > 0
      ? `it could not call ${linked(refusedBy)}, and has no other healthy server`
      : 'it has no healthy server';
  return [
    'rejected',
    `{${id}} rejects the request: ${someUsable ? `${full}, and the queue is full` : none}.`,
  ];
}
