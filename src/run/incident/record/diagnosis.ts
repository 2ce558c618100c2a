/** Finds why a request has failed or still waits, by following its calls to the link that decides. */
import type { LostMessage } from '../../../kernel/network/message';
import type { Simulation } from '../../../kernel/simulation';
import { isCutOff } from '../../why/reach';
import { waitAt } from '../../why/waits';
import type { Hop, NodeCondition, OpenRequest, OpenRequests } from './open-requests';
import {
  downReason,
  findBlocker,
  heldReason,
  lossReason,
  pauseReason,
  ruleAt,
  transitReason,
  type Reason,
} from './reasons';

const CONDITION_LASTS_US = 50_000;

/** What follows a reason when the node was itself waiting for another. */
export const WHILE_BLOCKED = ' while waiting for';

/** Only a lack of capacity can come from a node's waiting for another. */
function isOverload({ id }: Reason): boolean {
  return /(Full|Busy)$/.test(id);
}

export class Diagnosis {
  private readonly sim: Simulation;
  private readonly open: OpenRequests;

  constructor(sim: Simulation, open: OpenRequests) {
    this.sim = sim;
    this.open = open;
  }

  /**
   * Why a node fails a request that it has had since a time, or has not responded to it; null when nothing is known.
   * The node's own rule comes first, then what holds up all of its work, then the call that has failed.
   */
  reasonAt(request: OpenRequest, node: number, sinceUs: number): Reason | null {
    const { given } = request;
    const ofCall = this.reasonOfCalls(request, node, sinceUs);
    if (given?.me === node && request.givenUs >= sinceUs)
      return this.withFault(isOverload(given) ? this.withBlocker(given) : given, ofCall);
    if (ofCall && ofCall.basis !== 'fault' && ofCall.id !== 'transit') return ofCall;
    const wait = this.waitReason(node);
    const lost = [ofCall, ...request.hops.map(({ reason }) => reason)].flatMap((reason) => reason ?? []);
    return wait && (!ofCall || lost.some((reason) => this.explains(wait, reason)))
      ? this.withFault(wait, ofCall)
      : ofCall;
  }

  /** Why a call has no response. */
  whyUnanswered(request: OpenRequest, hop: Hop): Reason {
    const { sim } = this;
    if (hop.reason) return hop.reason;
    if (hop.arrivedUs < 0 || hop.repliedUs >= 0) {
      const receiver = hop.arrivedUs < 0 ? hop.to : hop.from;
      return (
        pauseReason(sim, receiver) ??
        (hop.repliedUs >= 0 ? this.whyLate(request) : null) ??
        this.longestWait(request, transitReason(sim, hop.link))
      );
    }
    const { up, sinceUs } = sim.world.nodes[hop.to];
    if (!up || sinceUs > hop.arrivedUs) return this.whyDown(request, hop.to, this.open.downFaults[hop.to]);
    return (
      pauseReason(sim, hop.to) ??
      this.reasonAt(request, hop.to, hop.arrivedUs) ??
      this.longestWait(request, this.heldAt(hop.to))
    );
  }

  /** For a request at a node that has gone down. If it was there only because a call had been lost, that came first. */
  whyDown(request: OpenRequest | undefined, node: number, fault: string): Reason {
    const lost = request?.hops.find(
      ({ from, endedUs, reason }) => from === node && endedUs < 0 && reason?.fault,
    );
    return lost?.reason && lost.reason.fault !== fault
      ? lost.reason
      : this.withPeers(downReason(node, fault));
  }

  /** The reason of the call that was given up after taking most of a request's time, if there is one. */
  whyLate({ hops, startUs }: OpenRequest): Reason | null {
    const halfUs = (this.sim.world.nowUs - startUs) / 2;
    const failed = hops.filter(({ reason, endedUs }) => reason !== null && endedUs >= 0);
    const last = failed.at(-1);
    return last && last.endedUs - failed[0].sentUs >= halfUs / 2 ? last.reason : null;
  }

  /**
   * The place where a request is now, or another where it has waited longer. A healthy link takes the longest part of
   * many a request, so it is named only if it has taken most of the time.
   */
  longestWait(
    { longestAt, longestUs, movedUs, startUs, client, given }: OpenRequest,
    present: Reason,
  ): Reason {
    const { nowUs } = this.sim.world;
    const place = longestAt && longestUs > nowUs - movedUs ? longestAt : present;
    const isMostOfIt = 2 * Math.max(longestUs, nowUs - movedUs) > nowUs - startUs;
    if (place.id !== 'transit' || place.basis !== 'place' || isMostOfIt) return place;
    return given ?? { ...ruleAt(client, 'roundTrips', '{me} needed many round trips'), basis: 'place' };
  }

  heldAt(node: number): Reason {
    return this.waitReason(node) ?? this.withBlocker(heldReason(this.sim, node));
  }

  /** For a request that went to a node which is gone. If its peers could not have served it either, that decides. */
  withPeers(reason: Reason): Reason {
    const { model, world } = this.sim;
    const peers = (model.groups.get(model.nodes[reason.it].group) ?? []).filter(
      (index) => index !== reason.it && world.nodes[index].up,
    );
    const waits = peers
      .flatMap((index) => this.waitReason(index) ?? [])
      .filter((wait) => this.explains(wait, reason));
    return 2 * waits.length > peers.length ? { ...waits[0], fault: reason.fault } : reason;
  }

  /** The latest message between two nodes, if it was lost. */
  lossBetween(a: number, b: number): LostMessage | null {
    const { linkMatrix, nodes } = this.sim.model;
    const { linkLosses } = this.open;
    return (
      linkLosses[linkMatrix[a * nodes.length + b]] ?? linkLosses[linkMatrix[b * nodes.length + a]] ?? null
    );
  }

  /** Why a call that serves no single request, such as a batch, has no response. */
  whySilent(caller: number, callee: number): Reason {
    const loss = this.lossBetween(caller, callee);
    if (loss) return this.withPeers(lossReason(this.sim, loss));
    return pauseReason(this.sim, callee) ?? this.heldAt(callee);
  }

  private reasonOfCalls(request: OpenRequest, node: number, sinceUs: number): Reason | null {
    const { nowUs } = this.sim.world;
    const hops = request.hops.filter(({ from, sentUs }) => from === node && sentUs >= sinceUs);
    const failed = hops.filter(({ reason, endedUs }) => reason !== null && endedUs >= 0);
    const pending = hops.filter(({ endedUs }) => endedUs < 0);
    // A lost call may be tolerated, as in a quorum. So one that is merely slow is asked first.
    const slow = pending.find(({ reason, sentUs }) => reason === null && 2 * sentUs <= nowUs + sinceUs);
    const decisive =
      failed.findLast(({ endedUs, reason }) => endedUs === nowUs && reason?.basis !== 'place') ??
      (failed.at(-1)?.endedUs === nowUs ? undefined : slow) ??
      hops.findLast(({ reason }) => reason !== null && reason.basis !== 'place') ??
      failed.at(-1) ??
      pending.at(-1);
    return decisive ? this.whyUnanswered(request, decisive) : null;
  }

  private nodesNamedIn({ text }: Reason): number[] {
    return text
      .split(/[{}]/)
      .flatMap((id, i) => (i % 2 === 1 ? (this.sim.model.nodeIndex.get(id) ?? []) : []));
  }

  /** A node's wait is no reason for a lost call if it is about other nodes, or the node reaches none at all. */
  private explains(wait: Reason, lost: Reason): boolean {
    const named = this.nodesNamedIn(wait);
    const { world } = this.sim;
    return named.length === 0 || (named.includes(lost.it) && !isCutOff(world, world.nodes[wait.me]));
  }

  /** Adds the fault that has hit the request's own call, or else the latest message to a node that the reason names. */
  private withFault(reason: Reason, ofCall: Reason | null): Reason {
    const losses = this.nodesNamedIn(reason).flatMap((named) => this.lossBetween(reason.me, named) ?? []);
    return { ...reason, fault: [reason, ofCall, ...losses].find((one) => one?.fault)?.fault ?? '' };
  }

  private conditionOf(node: number): NodeCondition {
    const { sim, open } = this;
    const { model, world } = sim;
    const known = open.conditions[node];
    if (known && known.untilUs > world.nowUs) return known;
    const condition = {
      untilUs: world.nowUs + CONDITION_LASTS_US,
      wait: waitAt(model, world, world.nodes[node]),
      blocker: findBlocker(sim, node),
    };
    open.conditions[node] = condition;
    return condition;
  }

  private waitReason(node: number): Reason | null {
    const { wait } = this.conditionOf(node);
    if (!wait || typeof wait.of !== 'string') return null;
    return ruleAt(node, wait.reason, wait.says.replaceAll(`{${this.sim.world.nodes[node].id}}`, '{me}'));
  }

  /** Adds what a busy node was waiting for. A request that has made calls of its own has their reason instead. */
  private withBlocker(reason: Reason): Reason {
    const { blocker } = this.conditionOf(reason.me);
    if (!blocker || reason.fault !== '') return reason;
    const text = `${reason.text}${WHILE_BLOCKED} {it}, which was ${blocker.absence}`;
    return {
      ...reason,
      text,
      it: blocker.node,
      fault: this.lossBetween(reason.me, blocker.node)?.fault ?? '',
    };
  }
}
