/**
 * Chooses the target of each attempt of a call. The first attempt goes to the node that was called, or to one member of
 * a group; later attempts go to the alternatives.
 */
import type { CallOptions } from './contract';
import { isUnanswered, type NodeId, type Status } from './message';
import { linkBetween } from './network';
import type { Plain } from './plain';
import { nextBelow } from './random';
import { isMember } from './scaling';
import type { Simulation } from './simulation';
import { shouldSkip } from './dead-peers';
import { memoOf, EMPTY_PAYLOAD, type Attempt, type Call } from './call-record';
import type { SimNode } from './world';

/** The delay before a call without a reachable target fails. */
export const UNREACHABLE_US = 1_000;

/** A request may make this many hops more than the scenario has nodes. Beyond that it counts as a routing loop. */
const SPARE_HOPS = 32;

/**
 * [K-C14] The members of a group in the order in which a node tries them, without the node itself. Empty for a name
 * that is not a group.
 * @param affinity decides which member is first; random when omitted
 */
export function membersInCallOrder(
  sim: Simulation,
  node: SimNode,
  group: string,
  affinity?: number,
): NodeId[] {
  const { nodes } = sim.world;
  const members = (sim.model.groups.get(group) ?? []).filter((i) => isMember(nodes[i]) && i !== node.index);
  if (members.length === 0) return [];
  const alive = node.dead?.size ? members.filter((i) => !shouldSkip(sim, node, nodes[i].id)) : members;
  const candidates = alive.length > 0 ? alive : members;
  // [K-C17] The most recent leader comes first.
  if (members.some((i) => nodes[i].leadsSinceUs >= 0))
    return candidates
      .toSorted((a, b) => nodes[b].leadsSinceUs - nodes[a].leadsSinceUs)
      .map((i) => nodes[i].id);
  const first =
    affinity === undefined
      ? drawMember(sim, node, candidates.length)
      : stickyIndex(affinity, members, candidates);
  return candidates.map((_, i) => nodes[candidates[(first + i) % candidates.length]].id);
}

/** [K-C16] A key sticks to its member. Only the keys of a dead member are spread over the others. */
function stickyIndex(affinity: number, members: readonly number[], candidates: readonly number[]): number {
  const number = Math.abs(Math.trunc(affinity));
  const homeIndex = candidates.indexOf(members[number % members.length || 0]);
  return homeIndex >= 0 ? homeIndex : Math.floor(number / members.length) % candidates.length || 0;
}

function drawMember(sim: Simulation, node: SimNode, count: number): number {
  const offset = sim.stream(`${node.id}/member`);
  return nextBelow(sim.world.random.words, offset, count);
}

/** The index of the node that receives a one-way message to a node or group; −1 for none. */
export function receiverIndex(sim: Simulation, node: SimNode, to: string): number {
  const index = sim.indexOf(to);
  return index >= 0 ? index : sim.indexOf(membersInCallOrder(sim, node, to).at(0) ?? '');
}

/** Stores the payload and the targets of a call. @returns false when no target is reachable [K-C13] */
export function resolveTarget(
  sim: Simulation,
  node: SimNode,
  call: Call,
  to: string,
  body: Plain,
  options: CallOptions | undefined,
): boolean {
  const { data = null, elsewhere = EMPTY_PAYLOAD.elsewhere } = options ?? EMPTY_PAYLOAD;
  const sizes = options?.sizes ?? options?.serving?.sizes;
  call.hops = (options?.serving?.hops ?? 0) + 1;
  // A reused record has often called the same node before. Then no look-up is needed.
  const index = !to ? -1 : call.to === to ? call.toIndex : sim.indexOf(to);
  if (index >= 0 || !to) {
    call.payload = { $shared: true, body, data, elsewhere, isToGroup: false, sizes };
    return setTarget(sim, node, call, index);
  }
  const [first = '', ...others] = membersInCallOrder(sim, node, to, options?.by);
  const isToGroup = others.length > 0;
  call.payload = {
    $shared: true,
    body,
    data,
    elsewhere: isToGroup ? [...others, first] : [],
    isToGroup,
    sizes,
  };
  return setTarget(sim, node, call, sim.indexOf(first));
}

function setTarget(sim: Simulation, node: SimNode, call: Call, index: number): boolean {
  const { nodes } = sim.model;
  call.to = index < 0 ? '' : nodes[index].id;
  call.toIndex = index;
  if (index < 0) return false;
  if (call.hops <= nodes.length + SPARE_HOPS) return linkBetween(sim, node, index) !== null;
  sim.log(node.index, `${node.id} ends a request that goes round in a circle`, { detail: true });
  return false;
}

/** [K-C12] The node that an attempt goes to. */
export function targetOf({ to, payload: { elsewhere } }: Call, attempt: number): NodeId {
  return attempt === 1 || elsewhere.length === 0 ? to : elsewhere[(attempt - 2) % elsewhere.length];
}

/** The index of the node that the attempt goes to. */
export function targetIndex(sim: Simulation, call: Call, attempt: number): number {
  const to = targetOf(call, attempt);
  return to === call.to ? call.toIndex : sim.node(to).index;
}

/**
 * [K-C14] When the first member of a group times out or is killed, the call fails over to one other member at once,
 * unless a retry policy decides instead.
 * @returns the delay until the second attempt, which is 0; null for no failover
 */
export function failOverUs(
  sim: Simulation,
  call: Call,
  attempt: Attempt,
  status: Status,
  by: string,
): 0 | null {
  if (!call.payload.isToGroup || call.attempts > 1 || !isUnanswered({ status, by })) return null;
  return memoOf(attempt, 'retry') !== null || sim.world.nowUs >= call.endsByUs ? null : 0;
}
