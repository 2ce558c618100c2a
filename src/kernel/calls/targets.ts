/**
 * Chooses the target of each attempt of a call. The first attempt goes to the node that was called, or to one member of
 * a group; later attempts go to the alternatives.
 */
import type { CallOptions } from '../node/contract';
import { rotationOf, type Roster } from '../groups/directory';
import { isUnanswered, type NodeId, type Status } from '../network/message';
import { linkBetween } from '../network/network';
import type { Plain } from '../plain';
import { nextBelow } from '../random/random';
import type { Simulation } from '../simulation';
import { shouldSkip } from './dead-peers';
import { memoOf, EMPTY_PAYLOAD, type Attempt, type Call } from './call-record';
import type { SimNode } from '../world';

/**
 * The delay before a call without a reachable target fails. If it failed at once, a node that calls again immediately
 * would keep simulated time from advancing.
 */
export const UNREACHABLE_US = 1_000;

/** A request may make this many hops more than the scenario has nodes. Beyond that it counts as a routing loop. */
const SPARE_HOPS = 32;

const NO_OPTIONS: CallOptions = {};

/**
 * [K-C14] The members of a group in the order in which a node tries them, without the node itself. The list starts at
 * the second choice and ends with the first, as `CallPayload.elsewhere` does. Empty for a name that is not a group.
 * @param affinity decides which member is first; random when omitted
 */
function membersInCallOrder(
  sim: Simulation,
  node: SimNode,
  group: string,
  affinity?: number,
): readonly NodeId[] {
  const roster = sim.directory.rosterOf(group);
  const { indices } = roster;
  if (indices.length === 0) return roster.ids;
  if (roster.hasLeader || node.dead?.size || indices.includes(node.index))
    return candidatesInCallOrder(sim, node, roster, affinity);
  const first = chooseFirst(sim, node, indices, indices, affinity);
  return rotationOf(roster, (first + 1) % indices.length);
}

/** The same when the node may have to leave members out, or to prefer a leader. */
function candidatesInCallOrder(sim: Simulation, node: SimNode, roster: Roster, affinity?: number): NodeId[] {
  const { nodes } = sim.world;
  const members = roster.indices.filter((i) => i !== node.index);
  if (members.length === 0) return [];
  const alive = node.dead?.size ? members.filter((i) => !shouldSkip(sim, node, nodes[i].id)) : members;
  const candidates = alive.length > 0 ? alive : members;
  // [K-C17] The most recent leader comes first.
  const isLed = roster.hasLeader && members.some((i) => nodes[i].leadsSinceUs >= 0);
  if (isLed) candidates.sort((a, b) => nodes[b].leadsSinceUs - nodes[a].leadsSinceUs);
  const first = isLed ? 0 : chooseFirst(sim, node, members, candidates, affinity);
  return candidates.map((_, i) => nodes[candidates[(first + 1 + i) % candidates.length]].id);
}

/** The position of the first choice among the candidates. */
function chooseFirst(
  sim: Simulation,
  node: SimNode,
  members: readonly number[],
  candidates: readonly number[],
  affinity: number | undefined,
): number {
  if (affinity !== undefined) return stickyIndex(affinity, members, candidates);
  const offset = sim.context.stream('member', node);
  return nextBelow(sim.world.random.words, offset, candidates.length);
}

/** [K-C16] A key sticks to its member. Only the keys of a dead member are spread over the others. */
function stickyIndex(affinity: number, members: readonly number[], candidates: readonly number[]): number {
  const number = Math.abs(Math.trunc(affinity));
  const homeIndex = candidates.indexOf(members[number % members.length || 0]);
  return homeIndex >= 0 ? homeIndex : Math.floor(number / members.length) % candidates.length || 0;
}

/** The index of the node that receives a one-way message to a node or group; −1 for none. */
export function receiverIndex(sim: Simulation, node: SimNode, to: string): number {
  const index = sim.indexOf(to);
  return index >= 0 ? index : sim.indexOf(membersInCallOrder(sim, node, to).at(-1) ?? '');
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
  const { data = null, elsewhere = EMPTY_PAYLOAD.elsewhere, serving } = options ?? NO_OPTIONS;
  const sizes = options?.sizes ?? serving?.sizes;
  call.hops = (serving?.hops ?? 0) + 1;
  // A reused record has often called the same node before. Then no look-up is needed.
  const index = !to ? -1 : call.to === to ? call.toIndex : sim.indexOf(to);
  if (index >= 0 || !to) {
    call.payload = { $shared: true, body, data, elsewhere, isToGroup: false, sizes };
    return setTarget(sim, node, call, index);
  }
  const order = membersInCallOrder(sim, node, to, options?.by);
  const isToGroup = order.length > 1;
  const others = isToGroup ? order : EMPTY_PAYLOAD.elsewhere;
  call.payload = { $shared: true, body, data, elsewhere: others, isToGroup, sizes };
  return setTarget(sim, node, call, order.length > 0 ? sim.indexOf(order[order.length - 1]) : -1);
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
