/** The reasons that the kernel knows for a failed or slow request: faults, call policies, and places. */
import { faultOnLink, faultOnNode } from '../../../kernel/faults/blame';
import type { LostMessage } from '../../../kernel/network/message';
import { sum } from '../../../kernel/shared/numbers';
import type { Simulation } from '../../../kernel/simulation';
import type { SimNode } from '../../../kernel/world';
import { policyDisplayOf } from '../../../nodes/toolkit/policies/policy-display';
import { isCut } from '../../why/reach';

export interface Reason {
  /** Names the sort of reason. Runs are compared by it. */
  id: string;
  /** In the past tense. `{me}` and `{it}` stand for the two nodes below, and other ids are in braces. */
  text: string;
  me: number;
  it: number;
  /** The id of the fault that has dropped or held one of the request's messages; empty for none. */
  fault: string;
  /** `fault`: that fault is the reason. `rule`: a node or a policy has decided. `place`: only where it waited. */
  basis: 'fault' | 'rule' | 'place';
}

export function ruleAt(node: number, id: string, text: string, it = node): Reason {
  return { id, text, me: node, it, fault: '', basis: 'rule' };
}

/** Without a fault, as on a link that is lossy by itself, other evidence must find the action. */
function faultReason(id: string, text: string, me: number, it: number, fault: string): Reason {
  return { id, text, me, it, fault, basis: fault === '' ? 'rule' : 'fault' };
}

export function downReason(node: number, fault: string): Reason {
  return faultReason('down', 'sent to {it}, which was down', node, node, fault);
}

export function lostAtClient(client: number, fault: string): Reason {
  return faultReason('clientDown', '{me} went down before the response', client, client, fault);
}

/** A lost request and a lost response have the same words, so that one fault makes one reason. */
export function lossReason({ world }: Simulation, { message, why, fault }: LostMessage): Reason {
  const { from, to } = world.links[message.link];
  const caller = message.role === 'reply' ? to : from;
  const callee = from + to - caller;
  const reason = (id: string, text: string): Reason => faultReason(id, text, caller, callee, fault);
  if (why === 'down') return downReason(to, fault);
  if (why !== 'cut') return reason('lost', 'a message between {me} and {it} was lost');
  const clip = world.clips.find(({ id }) => id === fault);
  if (clip?.action === 'partition') return reason('partition', 'sent to {it}, across the partition');
  if (clip?.action !== 'isolate') return reason('cut', 'the link between {me} and {it} was cut');
  const text = clip.node === callee ? 'sent to {it}, which was isolated' : '{it} was isolated';
  return faultReason('isolated', text, clip.node, clip.node, fault);
}

export function pauseReason({ world }: Simulation, node: number): Reason | null {
  const fault = faultOnNode(world, node, 'pause');
  return fault === '' ? null : faultReason('paused', '{it} was paused', node, node, fault);
}

/** @param policy empty when the call had no target */
export function refusalReason({ model }: Simulation, policy: string, caller: number, callee: number): Reason {
  if (policy === '') return ruleAt(caller, 'noTarget', '{me} had no node to call');
  const text = policyDisplayOf(model.policies.get(policy)).rejects ?? '{me} did not call {it}';
  return ruleAt(caller, policy, text, callee);
}

/** For a request that has spent most of its time at a node. */
export function heldReason({ model, world }: Simulation, index: number): Reason {
  const node = world.nodes[index];
  const place = (text: string): Reason => ({ ...ruleAt(index, 'held', text), basis: 'place' });
  if (node.slow > 1)
    return { ...ruleAt(index, 'slowed', '{me} was slowed down'), fault: faultOnNode(world, index, 'slow') };
  if (model.nodes[index].kind.isSource) return place('the wait at {me} took too long');
  const queue = model.catalog.places.get(`${node.id}.queueLength`);
  return place(
    queue && world.metrics.gauges[queue.index] > 0
      ? 'the queue of {me} was too long'
      : '{me} was slow to respond',
  );
}

/** For a request that has spent most of its time on a link. */
export function transitReason({ world }: Simulation, index: number): Reason {
  const link = world.links[index];
  const fault = faultOnLink(link, 'latency');
  const text = `the link between {me} and {it} ${fault === '' ? 'took too long' : 'had added latency'}`;
  const me = Math.min(link.from, link.to);
  const reason = ruleAt(me, 'transit', text, link.from + link.to - me);
  return { ...reason, fault, basis: fault === '' ? 'place' : 'rule' };
}

/** How a node is kept from responding to a caller, after "which was"; null when it is not. */
function absenceOf({ model, world }: Simulation, caller: SimNode, callee: SimNode): string | null {
  if (!callee.up) return 'down';
  if (callee.pauses > 0) return 'paused';
  if (isCut(model, world, caller, callee)) return 'unreachable';
  return callee.slow > 1 ? 'slow' : null;
}

/** If most open calls of a busy node wait in vain, the node to which most of those go. That keeps its workers busy. */
export function findBlocker(sim: Simulation, index: number): { node: number; absence: string } | null {
  const { nodes } = sim.world;
  const calls = nodes[index].calls.filter(({ id, control, toIndex }) => id !== 0 && !control && toIndex >= 0);
  const counts = new Map<number, number>();
  for (const { toIndex } of calls) counts.set(toIndex, (counts.get(toIndex) ?? 0) + 1);
  const absent = [...counts].flatMap(([node, count]) => {
    const absence = absenceOf(sim, nodes[index], nodes[node]);
    return absence === null ? [] : { node, count, absence };
  });
  const isBlocked = 2 * sum(absent.map(({ count }) => count)) > calls.length;
  return isBlocked ? absent.reduce((a, b) => (b.count > a.count ? b : a)) : null;
}
