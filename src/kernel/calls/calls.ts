/**
 * Outgoing calls (RPCs). A call has one or more attempts, and its outcome is reported exactly once, to `onOutcome`.
 * Policies may reject, delay, retry, hedge or time out its attempts. Rules [K-C1] … in `SPEC.md`.
 */
import { attemptView } from './attempt-view';
import type { CallOptions } from '../node/contract';
import { CANCEL, isGood, type Message, type NodeId, type Status } from '../network/message';
import { DEFAULT_BYTES, transmit } from '../network/network';
import type { Plain } from '../plain';
import { findPolicy, policyKind } from './policies';
import type { PolicyDecision } from './policy';
import { cancelEvent, NO_EVENT } from '../events/queue';
import { EVENT, type CallTimer } from '../events/events';
import { isForeignReply } from '../network/expects';
import type { Simulation } from '../simulation';
import { servesCancelled } from './open-requests';
import { updateLiveness, markDead } from './dead-peers';
import { resolveTarget, failOverUs, UNREACHABLE_US, targetIndex, targetOf } from './targets';
import { createCall, EMPTY_PAYLOAD, type Attempt, type Call } from './call-record';
import { findCall, findCallById, type PolicyState, type SimNode } from '../world';
import { recordCallEnd } from '../node/action-record';

/** Starts a call. @returns its id, never 0 */
export function startCall(
  sim: Simulation,
  node: SimNode,
  to: NodeId,
  type: string,
  body: Plain,
  options: CallOptions | undefined,
): number {
  const call = allocateCall(node);
  const isReachable = resolveTarget(sim, node, call, to, body, options);
  call.id = node.callIds[call.slot] = ++node.callsMade;
  call.type = type;
  call.startedAtUs = sim.world.nowUs;
  call.endsByUs = Infinity;
  if (options === undefined) {
    call.bytes = DEFAULT_BYTES;
    call.request = 0;
    call.servedByUs = Infinity;
    call.key = '';
    call.control = false;
  } else {
    call.bytes = options.bytes ?? (type === 'write' ? call.payload.sizes?.write : undefined) ?? DEFAULT_BYTES;
    call.request = options.serving?.request ?? options.request ?? 0;
    call.servedByUs = deadlineOf(options.serving);
    call.key = options.policies ?? '';
    call.control = options.control === true;
  }
  call.attempts = 0;
  const { id } = call;
  const policies = policiesOf(node, call);
  const isUnwanted = node.cancellable !== null && servesCancelled(node.cancellable, call, options?.serving);
  if (isUnwanted) refuseCall(sim, node, call, 0, 'cancelled', CANCEL);
  else if (!isReachable) refuseCall(sim, node, call, UNREACHABLE_US, 'failed', '');
  else if (policies.length === 0) {
    // A call that starts without policies keeps no records of attempts. Policies that the node declares later do not
    // apply to it.
    call.key = '';
    call.attempts = 1;
    sendAttempt(sim, node, call, 1, 0);
  } else {
    startAttempt(sim, node, call, policies);
  }
  return id;
}

/** [K-C13] [K-C18] Ends a call that cannot be sent, in an event of its own. */
function refuseCall(
  sim: Simulation,
  node: SimNode,
  call: Call,
  afterUs: number,
  status: Status,
  by: string,
): void {
  const attempt = openAttempt(sim, call);
  const atUs = sim.world.nowUs + afterUs;
  attempt.giveUp = setCallTimer(sim, node, call, 'refused', atUs, attempt.number, by, status);
}

/** The deadline of the incoming request that a call serves; Infinity for none. */
function deadlineOf(served: Message | undefined): number {
  return served === undefined || served.deadlineUs === 0 ? Infinity : served.deadlineUs;
}

/** Returns a free call record. Records are reused to avoid allocations on the hottest path. */
function allocateCall(node: SimNode): Call {
  const free = node.freeCalls.pop();
  if (free !== undefined) return node.calls[free];
  const call = createCall(node.calls.length);
  node.calls.push(call);
  return call;
}

const NO_POLICIES: readonly PolicyState[] = [];

function policiesOf(node: SimNode, { key }: Call): readonly PolicyState[] {
  return key === '' ? NO_POLICIES : (node.policies.get(key) ?? NO_POLICIES);
}

function sendAttempt(sim: Simulation, node: SimNode, call: Call, attempt: number, deadlineUs: number): void {
  const { type, payload, id, slot, request, bytes } = call;
  const toIndex = targetIndex(sim, call, attempt);
  const role = call.control ? 'control' : 'request';
  transmit(sim, node, toIndex, role, type, null, payload.body, id, slot, attempt, request, bytes, deadlineUs);
}

/** Records that a policy let an attempt pass. Most attempts pass as the previous one did, and share its list. */
function recordPassed(attempt: Attempt, policy: PolicyState, memo: number): void {
  const outer = attempt.passed;
  if (policy.passed?.memo !== memo || policy.passed.outer !== outer)
    policy.passed = { $shared: true, id: policy.id, memo, outer };
  attempt.passed = policy.passed;
}

function openAttempt(sim: Simulation, call: Call): Attempt {
  const attempt: Attempt = {
    number: ++call.attempts,
    atUs: sim.world.nowUs,
    passed: null,
    giveUp: NO_EVENT,
    givenUpBy: '',
    hedge: NO_EVENT,
    tellsCallee: false,
    isSent: false,
  };
  // A literal is smaller: the first `push` to an empty array reserves space for 17 items.
  if (call.open.length === 0) call.open = [attempt];
  else call.open.push(attempt);
  return attempt;
}

/** Consults every policy, outermost first, and sends the attempt if all let it pass. */
function startAttempt(sim: Simulation, node: SimNode, call: Call, policies: readonly PolicyState[]): void {
  const attempt = openAttempt(sim, call);
  let timeoutAtUs = Infinity;
  let hedgeAfterUs = Infinity;
  for (const policy of policies) {
    const decision = consultPolicy(sim, node, call, attempt, policy);
    if (decision.do === 'refuse') {
      // The rejection is a separate event, so that `onOutcome` never runs inside the handler that made the call.
      attempt.giveUp = setCallTimer(
        sim,
        node,
        call,
        'refused',
        sim.world.nowUs,
        attempt.number,
        policy.id,
        decision.status,
      );
      return;
    }
    if (decision.do === 'wait') {
      withdrawAttempt(sim, node, call, attempt);
      const waitEndUs = Math.min(dueTimeUs(sim, node, decision.forUs), call.endsByUs);
      call.next = setCallTimer(sim, node, call, 'wait', Math.max(sim.world.nowUs, waitEndUs), attempt.number);
      return;
    }
    recordPassed(attempt, policy, decision.memo ?? 0);
    if (decision.endsByUs !== undefined) call.endsByUs = decision.endsByUs;
    const atUs = attemptDeadlineUs(sim, node, decision);
    if (atUs < timeoutAtUs) {
      timeoutAtUs = atUs;
      attempt.givenUpBy = policy.id;
    }
    if (decision.tellsCallee === true) attempt.tellsCallee = true;
    if (decision.hedgeAfterUs !== undefined) hedgeAfterUs = decision.hedgeAfterUs;
  }
  const limited = timeoutAtUs < Infinity;
  if (limited) attempt.giveUp = setCallTimer(sim, node, call, 'giveUp', timeoutAtUs, attempt.number);
  if (hedgeAfterUs < Infinity)
    attempt.hedge = setCallTimer(
      sim,
      node,
      call,
      'hedge',
      dueTimeUs(sim, node, hedgeAfterUs),
      attempt.number,
    );
  attempt.isSent = true;
  sendAttempt(sim, node, call, attempt.number, limited ? timeoutAtUs : 0);
}

/** The time at which an attempt times out, according to one policy's decision. */
function attemptDeadlineUs(
  sim: Simulation,
  node: SimNode,
  decision: Extract<PolicyDecision, { do: 'pass' }>,
): number {
  const { giveUpAfterUs, endsByUs = Infinity } = decision;
  return giveUpAfterUs === undefined ? endsByUs : Math.min(dueTimeUs(sim, node, giveUpAfterUs), endsByUs);
}

/** Removes an attempt from the open attempts of its call. */
function removeOpenAttempt({ open }: Call, attempt: Attempt): void {
  // `splice` makes a new list, and most calls have one open attempt.
  if (open.length === 1) open.pop();
  else open.splice(open.indexOf(attempt), 1);
}

/** The open attempt with this number; undefined when there is none. */
function findAttempt({ open }: Call, number: number): Attempt | undefined {
  for (let i = 0; i < open.length; i++) if (open[i].number === number) return open[i];
  return undefined;
}

/** Undoes an attempt that a policy delays. The policies that already let it pass see it as cancelled. */
function withdrawAttempt(sim: Simulation, node: SimNode, call: Call, attempt: Attempt): void {
  notifyPolicies(sim, node, call, attempt, 'cancelled');
  removeOpenAttempt(call, attempt);
  call.attempts--;
}

/**
 * Reports how an attempt ended to the policies that let it pass, innermost first, unless they have been removed.
 * @returns the retry delay in microseconds, from the outermost policy that wants a retry; null for none
 */
function notifyPolicies(
  sim: Simulation,
  node: SimNode,
  call: Call,
  attempt: Attempt,
  status: Status,
): number | null {
  let retryAfterUs: number | null = null;
  for (let { passed } = attempt; passed !== null; passed = passed.outer) {
    const { after } = policyKind(sim, passed.id);
    const policy = after && findPolicy(node, call.key, passed.id);
    if (!policy) continue;
    const context = sim.policyContext.for(node, call.key, policy);
    const delayUs = after(context, policy.state, attemptView(call, attempt, passed.memo), status);
    if (delayUs !== null) retryAfterUs = delayUs;
  }
  return retryAfterUs;
}

/** The simulation time at which the node's own clock will have advanced by this delay. */
function dueTimeUs(sim: Simulation, node: SimNode, delayUs: number): number {
  return sim.world.nowUs + Math.max(0, Math.round(delayUs / node.clockRate));
}

function setCallTimer(
  sim: Simulation,
  node: SimNode,
  call: Call,
  purpose: CallTimer['purpose'],
  atUs: number,
  attempt: number,
  policy = '',
  name = '',
): number {
  const { slot, key, control, request } = call;
  const payload: CallTimer = { $shared: true, purpose, slot, attempt, key, policy, name, control, request };
  return sim.schedule(atUs, EVENT.call, node.index, call.id, payload);
}

function consultPolicy(
  sim: Simulation,
  node: SimNode,
  call: Call,
  attempt: Attempt,
  policy: PolicyState,
): PolicyDecision {
  const context = sim.policyContext.for(node, call.key, policy);
  return policyKind(sim, policy.id).before(context, policy.state, attemptView(call, attempt, 0));
}

/** Handles a response. It is ignored when its call or attempt has already ended. */
export function onReply(sim: Simulation, node: SimNode, message: Message): void {
  if (node.dead !== null) updateLiveness(node, message);
  const call = findCall(node, message.callSlot, message.call);
  if (call === null) return;
  const isForeign = isForeignReply(sim.handlers[node.index].expects, message);
  const body = isForeign ? null : message.body;
  const reportedStatus = message.status ?? 'completed';
  const status = isForeign && isGood(reportedStatus) ? 'failed' : reportedStatus;
  const by = message.connection ?? '';
  if (call.key === '') {
    endCall(sim, node, call, status, body, by);
    return;
  }
  const attempt = findAttempt(call, message.attempt);
  if (attempt) endAttempt(sim, node, call, attempt, status, body, by);
}

/** Ends one attempt. The call ends too, unless it is retried or another attempt is open or scheduled. */
function endAttempt(
  sim: Simulation,
  node: SimNode,
  call: Call,
  attempt: Attempt,
  status: Status,
  body: Plain,
  by: string,
): void {
  cancelEvent(sim.world.queue, attempt.giveUp);
  cancelEvent(sim.world.queue, attempt.hedge);
  removeOpenAttempt(call, attempt);
  const retryAfterUs =
    notifyPolicies(sim, node, call, attempt, status) ?? failOverUs(sim, call, attempt, status, by);
  if (!isGood(status) && (call.open.length > 0 || call.next !== NO_EVENT)) return;
  if (!isGood(status) && retryAfterUs !== null) {
    call.next = setCallTimer(sim, node, call, 'retry', dueTimeUs(sim, node, retryAfterUs), attempt.number);
    return;
  }
  if (call.open.length > 0) for (const other of call.open.slice()) cancelAttempt(sim, node, call, other);
  endCall(sim, node, call, status, body, by);
}

/** Sends the callee a cancellation message for the attempt, if a policy requires that. */
function notifyCallee(sim: Simulation, node: SimNode, call: Call, attempt: Attempt): void {
  if (attempt.tellsCallee && !call.control) sendCancellation(sim, node, call, attempt.number);
}

export function sendCancellation(sim: Simulation, node: SimNode, call: Call, attempt: number): void {
  const { id, slot, request } = call;
  const toIndex = targetIndex(sim, call, attempt);
  transmit(sim, node, toIndex, 'note', CANCEL, null, null, id, slot, attempt, request, DEFAULT_BYTES, 0);
}

export function cancelAttempt(sim: Simulation, node: SimNode, call: Call, attempt: Attempt): void {
  cancelEvent(sim.world.queue, attempt.giveUp);
  cancelEvent(sim.world.queue, attempt.hedge);
  notifyCallee(sim, node, call, attempt);
  notifyPolicies(sim, node, call, attempt, 'cancelled');
}

/** Cancels a call. With `isSilent`, the callee is also marked as dead, as after a timeout. */
export function cancelCall(sim: Simulation, node: SimNode, id: number, isSilent?: true): void {
  const call = findCallById(node, id);
  if (call === null) return;
  if (isSilent) markDead(node, call.to);
  for (const attempt of call.open.slice()) cancelAttempt(sim, node, call, attempt);
  endCall(sim, node, call, 'cancelled', null, '');
}

export function endCall(
  sim: Simulation,
  node: SimNode,
  call: Call,
  status: Status,
  body: Plain,
  by: string,
): void {
  if (node.lastAction !== null) recordCallEnd(node.lastAction, call.id, status);
  call.id = 0;
  if (call.open.length > 0) call.open = [];
  cancelEvent(sim.world.queue, call.next);
  call.next = NO_EVENT;
  call.status = status;
  call.data = call.payload.data;
  call.answer = body;
  call.by = by;
  sim.handlers[node.index].onOutcome(sim.enter(node), node.state, call);
  call.payload = EMPTY_PAYLOAD;
  call.data = call.answer = null;
  // The handler has read the record, so the record can be reused now.
  if (node.calls[call.slot] === call) node.freeCalls.push(call.slot);
}

/** A timer of a call, or of a policy, has fired. */
export function onCallTimer(sim: Simulation, node: SimNode, id: number, timer: CallTimer): void {
  if (timer.purpose === 'policy') {
    const policy = findPolicy(node, timer.key, timer.policy);
    if (!policy) return;
    const context = sim.policyContext.for(node, timer.key, policy);
    policyKind(sim, policy.id).onTimer?.(context, policy.state, timer.name);
    return;
  }
  const call = findCall(node, timer.slot, id);
  if (!call) return;
  const attempt = findAttempt(call, timer.attempt);
  if (timer.purpose === 'giveUp') {
    if (!attempt) return;
    markDead(node, targetOf(call, attempt.number));
    notifyCallee(sim, node, call, attempt);
    endAttempt(sim, node, call, attempt, 'timedOut', null, attempt.givenUpBy);
  } else if (timer.purpose === 'refused') {
    if (attempt) endAttempt(sim, node, call, attempt, timer.name as Status, null, timer.policy);
  } else {
    if (timer.purpose !== 'hedge') call.next = NO_EVENT;
    startAttempt(sim, node, call, policiesOf(node, call));
  }
}
