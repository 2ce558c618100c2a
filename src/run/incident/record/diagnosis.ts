/** Finds why a request has failed or still waits, by following its calls to the link that decides. */
import type { LostMessage } from '../../../kernel/network/message';
import type { Simulation } from '../../../kernel/simulation';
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
    const fault = ofCall?.fault ?? '';
    if (given?.me === node && request.givenUs >= sinceUs) return this.withBlocker({ ...given, fault });
    if (ofCall && ofCall.basis !== 'fault' && ofCall.id !== 'transit') return ofCall;
    const wait = this.waitReason(node);
    return wait ? { ...wait, fault } : ofCall;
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
    if (!up || sinceUs > hop.arrivedUs)
      return this.withPeers(downReason(hop.to, this.open.downFaults[hop.to]));
    return (
      pauseReason(sim, hop.to) ??
      this.reasonAt(request, hop.to, hop.arrivedUs) ??
      this.longestWait(request, this.heldAt(hop.to))
    );
  }

  /** The reason of the call that was given up after taking most of a request's time, if there is one. */
  whyLate({ hops, startUs }: OpenRequest): Reason | null {
    const halfUs = (this.sim.world.nowUs - startUs) / 2;
    const failed = hops.filter(({ reason, endedUs }) => reason !== null && endedUs >= 0);
    const last = failed.at(-1);
    return last && last.endedUs - failed[0].sentUs >= halfUs / 2 ? last.reason : null;
  }

  /** The place where a request is now, unless it has waited longer at another. */
  longestWait({ longestAt, longestUs, movedUs }: OpenRequest, present: Reason): Reason {
    return longestAt && longestUs > this.sim.world.nowUs - movedUs ? longestAt : present;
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
    const waits = peers.flatMap((index) => this.waitReason(index) ?? []);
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
    const text = `${reason.text} while waiting for {it}, which was ${blocker.absence}`;
    return {
      ...reason,
      text,
      it: blocker.node,
      fault: this.lossBetween(reason.me, blocker.node)?.fault ?? '',
    };
  }
}
