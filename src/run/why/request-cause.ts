/** Finds why one request failed, was slow or still waits, whatever faults the user has injected. */
import type { Wait } from '../../nodes/display/index';
import type { ServiceTables } from '../../nodes/toolkit/shared/operations';
import { isGood } from '../../kernel/network/message';
import { isFaultName } from '../../kernel/shared/input';
import { US_PER_MS } from '../../kernel/shared/time';
import type { SimNode } from '../../kernel/world';
import type { Clip } from '../shared/log';
import { hopSucceeded } from '../trace/critical-path';
import { missedCache } from './captions';
import { isReason, type FailureCause } from './cause';
import { blockerOf, stationOf } from './contention';
import { diagnoseDecisiveCall, hasTimedOut, isTurnedAway, pathTo, type Diagnosis } from './diagnosis';
import type { ScannedRequest } from './scan';
import { waitAt } from './waits';
import { findBlockedWrite } from './without-fault/blocked-write';
import type { Evidence } from './without-fault/evidence';
import { findMisconfiguration, findRejectionReason } from './without-fault/rejection';

export interface RequestCause extends FailureCause {
  /** For the reason `wait`. */
  wait?: Wait;
  /** The node for which everything waits in the end, if that is not where the request is. */
  root?: string;
  /** Set when the request timed out in a queue. */
  timeout?: FailureCause;
}

export const hasFailed = ({ end }: ScannedRequest): boolean =>
  end !== null && !isGood(end.status) && end.status !== 'cancelled';

const isWrite = (type: string | undefined): boolean => type !== 'read' && type !== 'get';

const holdsUp = ({ of }: Wait, type: string | undefined): boolean =>
  of === 'requests' || (of === 'writes' && isWrite(type));

const liveNode = ({ scan: { traced } }: Evidence, id: string): SimNode =>
  traced.sim.world.nodes[traced.sim.indexOf(id)];

/**
 * @param actions null to judge a system as it is built. Then its wiring is suspected first, and no node is asked why
 * work waits there now, since the request may be long past.
 */
export function findRequestCause(
  evidence: Evidence,
  actions: readonly Clip[] | null,
  request: ScannedRequest,
): RequestCause {
  const diagnosis = diagnoseDecisiveCall(evidence.scan, actions ?? [], request);
  const { node, hop, refusal, blame } = diagnosis;
  const mistake = !actions && findMisconfiguration(evidence, diagnosis);
  if (mistake) return mistake;
  // Without a fault to blame, as in a spike, all faults must have ended.
  const faults = (blame ? [blame.act] : (actions ?? [])).filter(({ input }) => isFaultName(input.action));
  const healedUs =
    faults.length > 0 ? Math.max(...faults.map(({ endsAtUs }) => endsAtUs ?? Infinity)) : Infinity;
  const isHealed = healedUs <= evidence.scan.untilUs;
  if (isHealed && request.start.atUs < healedUs)
    return diagnosis.loss
      ? { reason: 'lostEarlier', part: '' }
      : (findCrowding(evidence, request, diagnosis, null) ?? {
          reason: 'leftover',
          part: '',
          what: faults.every(({ input }) => input.action === 'spike') ? 'spike' : 'fault',
        });
  const policy = refusal?.policy === 'circuit-breaker' ? 'openBreaker' : refusal?.policy;
  if (refusal && policy && isReason(policy)) return { reason: policy, part: node, others: [refusal.to] };
  const fault = isHealed ? null : findFault(diagnosis);
  // A protocol that waits for a slow node or link is not the cause.
  if (fault && ['slowed', 'addedLatency'].includes(fault.reason)) return fault;
  const timeout = findTimeout(evidence, request, diagnosis);
  return (
    (actions && findWait(evidence, diagnosis)) ??
    fault ??
    (hop && isWrite(hop.type) ? findBlockedWrite(evidence, evidence.node(node)) : null) ??
    (timeout?.reason === 'longWork' ? timeout : findCrowding(evidence, request, diagnosis, timeout)) ??
    (isHealed ? null : findLostPeers(diagnosis)) ??
    timeout ??
    findLocalCause(evidence, request, diagnosis)
  );
}

/** A kind's own reason: at the node that has the request, at most of its peers, or on the way back to the client. */
function findWait(evidence: Evidence, { node, hop, hops, loss }: Diagnosis): RequestCause | null {
  const { model, sim } = evidence.scan.traced;
  const ask = (id: string): RequestCause[] => {
    // What holds up other work at a node cannot hold up a request that never got there, or that it has answered.
    if (loss && (id === loss.message.to || id === node)) return [];
    const wait = waitAt(model, sim.world, liveNode(evidence, id));
    return wait && holdsUp(wait, hop?.type) ? [{ reason: 'wait', part: id, what: wait.says, wait }] : [];
  };
  const callers = pathTo(hops, hop)
    .map(({ from }) => from)
    .reverse();
  const peers = evidence.membersOf(evidence.node(node)).filter((one) => evidence.stateOf(one) !== null);
  const ofPeers = peers.flatMap(({ id }) => ask(id));
  return (
    [...ask(node), ...(2 * ofPeers.length > peers.length ? ofPeers : []), ...callers.flatMap(ask)].at(0) ??
    null
  );
}

/** The request itself has met a fault. */
function findFault({ node, hop, loss, blame }: Diagnosis): RequestCause | null {
  const part = hop?.from ?? node;
  if (loss?.why === 'down')
    return { reason: 'sentToDown', part, others: [loss.message.to], root: loss.message.to };
  if (loss?.why === 'cut') return { reason: 'unreachable', part, others: [node], root: node };
  if (loss?.why === 'loss') return { reason: 'lostOnLink', part, others: [part, node].sort(), root: node };
  if (blame?.how === 'link') return { reason: 'addedLatency', part, others: [part, node].sort(), root: node };
  if (blame?.how !== 'node') return null;
  const { action } = blame.act.input;
  // A slow node that rejects requests does so because it is full.
  if (action === 'slow')
    return hop?.end === 'rejected'
      ? null
      : { reason: 'slowed', part, others: [blame.node], root: blame.node };
  return {
    reason: action === 'pause' ? 'sentToPaused' : 'sentToDown',
    part,
    others: [blame.node],
    root: blame.node,
  };
}

/** The node has failed the request while it lost other messages, as in a partition. */
function findLostPeers({ node: part, hop, blame }: Diagnosis): RequestCause | null {
  if (blame?.how !== 'apart' || !hop || hopSucceeded(hop)) return null;
  const { why, message } = blame.loss;
  if (why === 'loss') return { reason: 'lostOnLink', part, others: [part, message.to].sort(), root: part };
  return { reason: 'unreachable', part, others: blame.others, root: part };
}

/** The callee of most of a node's open calls. */
function awaitedBy(evidence: Evidence, id: string): string | undefined {
  const node = liveNode(evidence, id);
  const callees = node.calls.filter((call) => call.id !== 0 && call.request !== 0).map(({ to }) => to);
  return callees.find((to) => 2 * callees.filter((other) => other === to).length > callees.length);
}

const formatMs = (ms: number): string => `${Number(ms.toPrecision(3)).toLocaleString('en')} ms`;

/** The request failed because a caller stopped waiting. Finds what took the time, other than a queue. */
function findTimeout(
  evidence: Evidence,
  request: ScannedRequest,
  { node: part, hop, hops, loss }: Diagnosis,
): FailureCause | null {
  if (!hop || loss || !hasFailed(request) || (isTurnedAway(hop) && !hasTimedOut(hop))) return null;
  const late = pathTo(hops, hop).find((one) => hasTimedOut(one) || one.answeredUs === null);
  if (!late) return null;
  const limitUs = (late.deadlineUs || (late.endedUs ?? request.end?.atUs ?? 0)) - late.sentUs;
  const timeout = { part, others: [late.from], limit: formatMs(limitUs / US_PER_MS) };
  const { params, tables = {} } = evidence.node(part);
  const { operations }: ServiceTables = tables;
  const workMs = Number((hop.type === 'write' ? params.writeTimeMs : undefined) ?? params.serviceTimeMs);
  if (!operations && workMs * US_PER_MS >= limitUs)
    return { reason: 'longWork', ...timeout, what: formatMs(workMs) };
  if ((hop.arrivedUs ?? Infinity) - hop.sentUs > limitUs / 4) return { reason: 'slowLink', ...timeout };
  if (Number(params.hangRatio) > 0) return { reason: 'hangs', ...timeout, param: 'hangRatio' };
  return { reason: hops.some(({ parent }) => hops[parent] === hop) ? 'slowCalls' : 'slow', ...timeout };
}

/** The node had no free worker for the request. */
function findCrowding(
  evidence: Evidence,
  request: ScannedRequest,
  { node, hop, arrival }: Diagnosis,
  timeout: FailureCause | null,
): RequestCause | null {
  const holder = liveNode(evidence, node);
  const workers = stationOf(holder)?.workers.length ?? 0;
  if (!hop || !arrival || workers === 0) return null;
  const isRejected = hop.end === 'rejected';
  if (isRejected && findRejectionReason(evidence, evidence.node(node), request, hop).reason !== 'fullQueue')
    return null;
  const queueing = hop.spans.find(({ name }) => name === 'waiting');
  const stayUs = (hop.answeredUs ?? hop.endedUs ?? evidence.scan.untilUs) - arrival.atUs;
  const isQueued = arrival.isQueued && (!queueing || 2 * (queueing.toUs - queueing.fromUs) >= stayUs);
  const isError = isTurnedAway(hop) && hasFailed(request) && !timeout;
  if (!isRejected && (!isQueued || isError)) return null;
  const crowding: Omit<RequestCause, 'reason'> = { part: node, crowded: arrival };
  if (timeout && !isRejected) crowding.timeout = { ...timeout, reason: 'longQueue', param: undefined };
  const blocker = blockerOf(holder)?.node;
  if (blocker === undefined)
    return {
      reason: isRejected ? 'busy' : 'queued',
      ...crowding,
      what: workers === 1 ? 'its only worker is' : 'all its workers are',
    };
  const root = awaitedBy(evidence, blocker) ?? blocker;
  const what = root === blocker ? '' : `, which waits for {${root}}`;
  return {
    reason: isRejected ? 'blockedAndFull' : 'blockedWorkers',
    ...crowding,
    others: [blocker],
    what,
    root,
  };
}

function findLocalCause(evidence: Evidence, request: ScannedRequest, diagnosis: Diagnosis): FailureCause {
  const { node, hop } = diagnosis;
  const isRelayed = hop?.end === 'timedOut' && hop.answeredUs !== null && !hasTimedOut(hop);
  if (hop ? isTurnedAway(hop) || isRelayed : request.end !== null)
    return { ...findRejectionReason(evidence, evidence.node(node), request, hop), part: node };
  const cache = missedCache(evidence.scan.traced.model, diagnosis);
  if (cache !== null) return { reason: 'missed', part: cache, others: [node] };
  const endUs = request.end?.atUs ?? evidence.scan.untilUs;
  const heldUs = Math.min(endUs, hop?.answeredUs ?? endUs) - (hop?.arrivedUs ?? endUs);
  return { reason: 2 * heldUs > endUs - request.start.atUs ? 'waitsFor' : 'unknown', part: node };
}
