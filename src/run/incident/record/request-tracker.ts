/** Follows every request through the trace, and gives each one that fails or is slow its reason. */
import type { CallTimer } from '../../../kernel/events/events';
import { faultOnNode } from '../../../kernel/faults/blame';
import { CANCEL, type LostMessage, type Message, type Status } from '../../../kernel/network/message';
import type { Simulation } from '../../../kernel/simulation';
import type { World } from '../../../kernel/world';
import { Diagnosis } from './diagnosis';
import type { Hop, OpenRequest, OpenRequests } from './open-requests';
import { lossReason, refusalReason, ruleAt, transitReason, type Reason } from './reasons';

/** Of a request that is retried for long, only the latest calls are kept. */
const MAX_HOPS = 200;
/** A shorter wait is never the reason for a slow request. */
const MIN_WAIT_US = 10_000;

export function createOpenRequests({ nodes, links }: World): OpenRequests {
  return {
    byNumber: new Map(),
    byStart: new Map(),
    counts: nodes.map(({ openLogical }) => openLogical),
    downFaults: nodes.map(() => ''),
    linkLosses: links.map(() => null),
    batchErrors: nodes.map(() => null),
    conditions: nodes.map(() => null),
  };
}

function createRequest(number: number, client: number, startUs: number): OpenRequest {
  return {
    number,
    client,
    startUs,
    hops: [],
    given: null,
    givenUs: -1,
    movedUs: startUs,
    longestUs: MIN_WAIT_US,
    longestAt: null,
    slowRow: null,
  };
}

function createHop(
  from: number,
  to: number,
  call: number,
  attempt: number,
  link: number,
  sentUs: number,
): Hop {
  return { from, to, call, attempt, link, sentUs, arrivedUs: -1, repliedUs: -1, endedUs: -1, reason: null };
}

export class RequestTracker {
  readonly open: OpenRequests;
  private readonly sim: Simulation;
  private readonly diagnosis: Diagnosis;
  /** The request that the current event is about, and the reason of a failure in it. Other requests may have waited for that call. */
  private current = { event: -1, request: null as OpenRequest | null, reason: null as Reason | null };

  constructor(sim: Simulation, open: OpenRequests) {
    this.sim = sim;
    this.open = open;
    this.diagnosis = new Diagnosis(sim, open);
  }

  begin(client: number): void {
    const { nowUs, requests } = this.sim.world;
    const request = createRequest(requests + 1, client, nowUs);
    const { byNumber, byStart, counts } = this.open;
    counts[client]++;
    byNumber.set(request.number, request);
    const others = byStart.get(nowUs);
    if (others) others.push(request.number);
    else byStart.set(nowUs, [request.number]);
  }

  /** The kernel tells only when a request began. Of several that began together, the current one ends. */
  end(client: number, startUs: number): OpenRequest {
    const { byStart, byNumber } = this.open;
    const { request: current } = this.thisEvent();
    const isIt = (one?: OpenRequest | null): boolean => one?.client === client && one.startUs === startUs;
    const number =
      current && isIt(current) && byNumber.has(current.number)
        ? current.number
        : byStart.get(startUs)?.find((one) => isIt(byNumber.get(one)));
    const request = byNumber.get(number ?? 0);
    this.open.counts[client]--;
    if (request) this.forget(request);
    return request ?? createRequest(0, client, startUs);
  }

  /** Ends all requests of a node that has stopped. */
  endAll(node: number): OpenRequest[] {
    const { byNumber, counts, downFaults } = this.open;
    const followed = [...byNumber.values()].filter(({ client }) => client === node);
    const lost = Array.from({ length: counts[node] }, (_, i) => followed.at(i) ?? createRequest(0, node, 0));
    for (const request of followed) this.forget(request);
    counts[node] = 0;
    downFaults[node] = faultOnNode(this.sim.world, node, 'crash', 'kill');
    return lost;
  }

  /** Why a request has just ended with an error or a fallback. */
  whyFailed(request: OpenRequest, status: Status): Reason {
    const { client, startUs, hops } = request;
    const ofBatch = hops.length === 0 && !request.given ? this.thisEvent().reason : null;
    return (
      ofBatch ??
      this.diagnosis.reasonAt(request, client, startUs) ??
      (status === 'timedOut'
        ? this.whySlow(request)
        : ruleAt(client, 'error', '{me} could not use the response'))
    );
  }

  /** Why a request has taken long, whether it has succeeded or still waits. */
  whySlow(request: OpenRequest): Reason {
    const { diagnosis } = this;
    const { client, startUs, hops } = request;
    const isWaiting = hops.length === 0 || this.open.byNumber.has(request.number);
    return (
      (isWaiting ? diagnosis.reasonAt(request, client, startUs) : diagnosis.whyLate(request)) ??
      diagnosis.longestWait(request, diagnosis.heldAt(client))
    );
  }

  onReason(node: number, number: number, id: string, text: string): void {
    const request = this.open.byNumber.get(number);
    const reason = ruleAt(node, id, text);
    this.thisEvent().reason = reason;
    if (!request) return;
    request.given = reason;
    request.givenUs = this.sim.world.nowUs;
  }

  onSend(message: Message): void {
    const { world } = this.sim;
    const { from, to } = world.links[message.link];
    const request = this.open.byNumber.get(message.request);
    const isError = message.role === 'reply' && message.status !== 'completed';
    if (!request) {
      if (isError) this.open.batchErrors[from] = this.errorOf(message, from, this.thisEvent().reason);
      return;
    }
    if (message.type === CANCEL) return;
    this.move(request, message.link, 'sent');
    if (message.role === 'request' || message.role === 'control') {
      if (request.hops.length >= MAX_HOPS) request.hops.splice(1, MAX_HOPS / 2);
      request.hops.push(createHop(from, to, message.call, message.attempt, message.link, world.nowUs));
    }
    const hop = message.role === 'reply' ? findHop(request, to, message) : undefined;
    if (!hop || hop.endedUs >= 0) return;
    if (isError)
      hop.reason ??= this.errorOf(
        message,
        from,
        this.diagnosis.reasonAt(request, from, hop.arrivedUs) ?? this.thisEvent().reason,
      );
    hop.repliedUs = world.nowUs;
    hop.link = message.link;
  }

  onDeliver(message: Message): void {
    const { nowUs, links } = this.sim.world;
    const { from, to } = links[message.link];
    const request = this.open.byNumber.get(message.request);
    const current = this.thisEvent();
    this.open.linkLosses[message.link] = null;
    if (!request) {
      if (message.role === 'reply' && message.status !== 'completed')
        current.reason = this.open.batchErrors[from];
      return;
    }
    current.request = request;
    if (message.role === 'note') return;
    this.move(request, message.link, 'delivered');
    const hop = findHop(request, message.role === 'reply' ? to : from, message);
    if (!hop || hop.endedUs >= 0) return;
    if (message.role !== 'reply') hop.arrivedUs = nowUs;
    else {
      hop.endedUs = nowUs;
      current.reason = hop.reason;
    }
  }

  onDrop(lost: LostMessage): void {
    const { message } = lost;
    const { from, to } = this.sim.world.links[message.link];
    this.open.linkLosses[message.link] = lost;
    const request = this.open.byNumber.get(message.request);
    const hop =
      request && message.role !== 'note' && findHop(request, message.role === 'reply' ? to : from, message);
    // A lost error response does not change why the call has failed.
    if (hop && hop.endedUs < 0) hop.reason ??= this.diagnosis.withPeers(lossReason(this.sim, lost));
  }

  /** A call times out, or a policy refuses it. */
  onCallTimer(node: number, { purpose, policy, slot, attempt, request: number }: CallTimer): void {
    if (purpose !== 'giveUp' && (purpose !== 'refused' || policy === CANCEL)) return;
    const { nowUs, nodes } = this.sim.world;
    const { id: call, toIndex } = nodes[node].calls[slot];
    const request = this.open.byNumber.get(number ?? 0);
    const current = this.thisEvent();
    current.request = request ?? null;
    const sent = request && findHop(request, node, { call, attempt });
    const hop = sent ?? createHop(node, toIndex, call, attempt, -1, nowUs);
    if (purpose === 'refused') {
      const refusal = refusalReason(this.sim, policy, node, toIndex);
      hop.reason = { ...refusal, fault: this.diagnosis.lossBetween(node, toIndex)?.fault ?? '' };
    } else
      hop.reason = sent
        ? this.diagnosis.whyUnanswered(request, sent)
        : this.diagnosis.whySilent(node, toIndex);
    hop.endedUs = nowUs;
    current.reason = hop.reason;
    if (!sent) request?.hops.push(hop);
  }

  private errorOf({ connection, status, request }: Message, node: number, known: Reason | null): Reason {
    if (connection) {
      const fault = faultOnNode(this.sim.world, node, 'crash', 'kill');
      return this.diagnosis.whyDown(this.open.byNumber.get(request), node, fault);
    }
    return (
      known ??
      ruleAt(node, 'error', `{me} responded with ${status === 'degraded' ? 'a fallback' : 'an error'}`)
    );
  }

  /** Notes that a request leaves the node or the link where it was. */
  private move(request: OpenRequest, link: number, how: 'sent' | 'delivered'): void {
    const { nowUs } = this.sim.world;
    if (nowUs - request.movedUs > request.longestUs) {
      request.longestUs = nowUs - request.movedUs;
      request.longestAt =
        how === 'sent'
          ? this.diagnosis.heldAt(this.sim.world.links[link].from)
          : transitReason(this.sim, link);
    }
    request.movedUs = nowUs;
  }

  private thisEvent(): RequestTracker['current'] {
    const { current } = this;
    const { events } = this.sim.world;
    if (current.event !== events) {
      current.event = events;
      current.request = current.reason = null;
    }
    return current;
  }

  private forget(request: OpenRequest): void {
    const { byNumber, byStart } = this.open;
    const others = byStart.get(request.startUs) ?? [];
    byNumber.delete(request.number);
    if (others.length > 1) others.splice(others.indexOf(request.number), 1);
    else byStart.delete(request.startUs);
  }
}

function findHop(
  { hops }: OpenRequest,
  caller: number,
  { call, attempt }: Pick<Message, 'call' | 'attempt'>,
): Hop | undefined {
  return hops.findLast((hop) => hop.call === call && hop.from === caller && hop.attempt === attempt);
}
