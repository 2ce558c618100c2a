/** Takes a request through the steps of its plan: own work, calls, and the answer, also after a failure. */
import { isGood, NO_EVENT, US_PER_MS } from '../../../kernel/index';
import type { CallEnd, Message, Plain, Status, Timer, Work } from '../../../kernel/index';
import { leaveLine } from '../../../patterns/bulkhead/index';
import { policy as breakerPolicy } from '../../toolkit/policies/circuit-breaker/index';
import { policy as bulkheadPolicy } from '../../toolkit/policies/bulkhead/index';
import { noteAcknowledged, storeBehind } from '../../toolkit/acknowledged';
import { behind, callingGroups, callingPolicies } from '../../toolkit/calling';
import { clientFields } from '../../toolkit/client-fields';
import type { Row } from '../../toolkit/messages';
import { routeAmong } from '../../toolkit/routing';
import { dependencyParams } from './dependency-params';
import type { ServiceContext } from './context';
import {
  beginErrand,
  fallBack,
  isNeedless,
  isOfCache,
  isPoison,
  isWrite,
  questionOf,
  requestIn,
  takeAnswer,
} from './errand';
import type { Errand, OpenCall } from './errand';
import { decline, isLeftOut } from './orders';
import { finish } from './serving';
import { noteSkippedWrite } from './skipped-writes';
import { recordCall } from './telemetry';
import type { ServiceState, ServiceTrait } from './state';
import {
  closeCall,
  connect,
  freeConnection,
  openCall,
  resizeConnections,
  spanConnectionWait,
} from './connections';
import { compute, leaveCore } from './cores';
import { canDoWithout, useDependencies } from './dependencies';
import { drawUs } from './drawing';
import type { PlannedCall } from './plan';

export const callingOthers: ServiceTrait = {
  groups: {
    Connections: ['protocol', 'maxStreams', ...behind('connection', dependencyParams)],
    Bulkheads: behind('bulkhead', dependencyParams),
    'Circuit breaker': behind('breaker', dependencyParams),
    ...callingGroups,
  },
  policies: [breakerPolicy, bulkheadPolicy, ...callingPolicies],
  events: {
    connection: 'a worker of {me} has waited too long for a connection',
    travel: 'a call of {me} has waited out its network delay',
  },
  onStart: useDependencies,
  onParams: (ctx, state) => {
    useDependencies(ctx, state);
    resizeConnections(ctx, state);
  },
  timers: { connection: onNoConnection, travel: connect },
  works: { serve: endOwnWork },
};

function endOwnWork(ctx: ServiceContext, state: ServiceState, { data }: Work): void {
  const worker = Number(data);
  const job = state.station.workers[worker];
  if (job === null) return;
  state.works[worker] = NO_EVENT;
  leaveCore(ctx, state, worker);
  const plan = state.errands[worker]?.plan ?? (isWrite(job.message) ? state.plans.write : state.plans.read);
  const declined = decline(ctx, job.message);
  if (ctx.params.poisonDoes === 'crashes' && isPoison(job.message)) ctx.die('unhandled error');
  else if (!isGood(job.status)) finish(ctx, state, worker, job.status, null);
  else if (declined || plan.steps.length === 0) finish(ctx, state, worker, 'completed', declined);
  else goOn(ctx, state, (state.errands[worker] ??= beginErrand(plan)), { worker, serving: job.message });
}

type Served = Pick<OpenCall, 'worker' | 'serving'>;

/** Makes the calls that may begin now. When those of a step have ended, the next step begins, or the answer is sent. */
function goOn(ctx: ServiceContext, state: ServiceState, errand: Errand, served: Served): void {
  const { worker, serving } = served;
  const { steps, fails } = errand.plan;
  while (errand.at < steps.length) {
    const { calls, atOnce } = steps[errand.at];
    while (errand.next < calls.length && errand.open.length < atOnce)
      begin(ctx, state, errand, calls[errand.next++], served);
    if (errand.open.length > 0) return;
    errand.next = 0;
    const workMs = steps.at(++errand.at)?.workMs;
    if (workMs) {
      compute(ctx, state, worker, drawUs(ctx, workMs));
      return;
    }
  }
  if (fails) finish(ctx, state, worker, 'failed', null);
  else {
    if (serving.type === 'delivery' || serving.type === 'news') noteWritten(ctx, serving, errand.answer);
    finish(ctx, state, worker, errand.status, errand.answer);
  }
}

/** Opens a call, unless the request does not need it. */
function begin(
  ctx: ServiceContext,
  state: ServiceState,
  errand: Errand,
  planned: PlannedCall,
  { worker, serving }: Served,
): void {
  const { does, share = 1, waits: isAwaited = true } = planned;
  if (isNeedless(errand, planned) || isLeftOut(errand.answer, planned, requestIn(serving))) return;
  if (share < 1 && ctx.uniform('shares') >= share) return;
  const to = does === 'downstream' ? downstreamOf(ctx, state, serving, planned.to) : planned.to;
  if (to === '') return;
  if (isSwitchedOff(ctx.params, planned, to)) {
    ctx.explain?.(
      serving.request,
      'skipped',
      `{${ctx.id}} skips the call to {${to}}: that feature is switched off.`,
    );
    doWithout(errand, planned, to, 'off');
  } else {
    const { type, body, by } = questionOf(errand, planned, serving);
    const question = { $shared: true, type, body, by } as const;
    const ticket = openCall(ctx, state, {
      planned,
      to,
      question,
      serving,
      worker,
      isAwaited,
      call: 0,
      timer: NO_EVENT,
    });
    if (isAwaited) errand.open.push(ticket);
  }
}

/**
 * A feature flag is checked before each call. While it is off, a fallback replaces the optional dependency.
 * @shown checks the feature flag before a call to {to}
 */
// prettier-ignore
function isSwitchedOff(
  settings: ServiceContext['params'], call: PlannedCall, to: string,
): boolean {
  if (settings.feature) return false;
  // No call is sent, so no thread waits for it. A dependency that
  // the response needs is still called.
  const optional = call.optional ?? canDoWithout(settings, to);
  return optional;
}

/** No client waits for a write from a queue or a topic. It counts as acknowledged when the service has done it. */
function noteWritten({ id, observer }: ServiceContext, message: Message, answer: Plain): void {
  const { version } = (answer ?? {}) as Partial<Row>;
  if (version === undefined) return;
  const { key = 0 } = clientFields(requestIn(message));
  noteAcknowledged(observer, storeBehind(observer, id, 'write'), key, version);
}

/** The node or group under `downstream` that a request needs; empty for none. */
function downstreamOf(ctx: ServiceContext, { routes }: ServiceState, message: Message, name: string): string {
  const { downstreamRatio } = ctx.params;
  const routed = routes.length < 2 ? routes.at(0) : routeAmong(routes, message);
  const to = routed || (clientFields(message).route === undefined ? name : '');
  if (to === '' || downstreamRatio === 1) return to;
  return ctx.uniform('downstream') < downstreamRatio ? to : '';
}

function onNoConnection(ctx: ServiceContext, state: ServiceState, { data }: Timer): void {
  leaveLine(state.connections, Number(data));
  ctx.count('withoutConnection');
  const ended = closeCall(state, Number(data));
  noteIfSkipped(ctx, ended);
  spanConnectionWait(ctx, ended);
  explainFailedCall(ctx, ended, 'connection');
  onCallEnded(ctx, state, ended, { status: 'rejected', by: 'connection', answer: null });
}

/** A call has failed. If its request goes on regardless, a write that it carried is skipped. */
function noteIfSkipped(ctx: ServiceContext, call: OpenCall): void {
  const { question, planned, isAwaited, serving } = call;
  if (question.type === 'write' && (planned.waits === false || (isAwaited && isOptional(ctx, call))))
    noteSkippedWrite(ctx, serving.request, call.to);
}

export function onOutcome(ctx: ServiceContext, state: ServiceState, end: CallEnd): void {
  const ended = closeCall(state, Number(end.data));
  recordCall(ctx, state, ended, end);
  if (end.attempts > 1) ctx.count('retries', end.attempts - 1);
  if (end.by === 'circuit-breaker') noteRefused(ctx, state, ended);
  else if (end.by === 'bulkhead') ctx.count('refusedByBulkhead');
  else ctx.observe('downstreamTimeMs', (ctx.nowUs - end.startedAtUs) / US_PER_MS);
  freeConnection(ctx, state, ended.to, isGood(end.status));
  if (!isGood(end.status) && end.status !== 'cancelled') {
    noteIfSkipped(ctx, ended);
    explainFailedCall(ctx, ended, end.by);
  }
  onCallEnded(ctx, state, ended, end);
}

function noteRefused(ctx: ServiceContext, state: ServiceState, { worker, isAwaited }: OpenCall): void {
  const job = state.station.workers[worker];
  ctx.count('refusedByBreaker');
  if (job !== null && isAwaited) ctx.observe('refusedTimeMs', (ctx.nowUs - job.arrivedAtUs) / US_PER_MS);
}

type CallResult = Pick<CallEnd, 'status' | 'by' | 'answer'>;

/**
 * A request holds its thread while it waits for a call. It fails with the call, unless it can do without the result.
 * @shown service gets {isGood(result.status) ? 'a response from' : 'an error for its call to'} {call.to}
 * @value request: waits for {call.to}
 * @decides isGood(status)
 */
// prettier-ignore
function onCallEnded(
  ctx: ServiceContext, service: ServiceState,
  call: OpenCall, result: CallResult,
): void {
  const request = requestWaitingFor(service, call);
  if (request === null) return;

  const status = result.status;
  const succeeded = isGood(status);
  if (succeeded) takeAnswer(request, call.planned, result);
  else if (status !== 'cancelled' && isOptional(ctx, call))
    doWithout(request, call.planned, call.to, result.by); // fallback
  else {
    // One failed call fails the whole chain. A client gets the error;
    // a message from a queue can be delivered again.
    giveUp(ctx, service, call.worker, status);
    return;
  }
  // Makes the next call of the chain, or responds after the last.
  goOn(ctx, service, request, call);
}

function requestWaitingFor({ errands }: ServiceState, { worker, isAwaited }: OpenCall): Errand | null {
  return isAwaited ? (errands[worker] ?? null) : null;
}

function isOptional({ params }: ServiceContext, { planned, to }: OpenCall): boolean {
  return isOfCache(planned) || (planned.optional ?? (params.fallback && canDoWithout(params, to)));
}

/** Ends a request badly, with its work and the calls that it waits for. */
export function giveUp(ctx: ServiceContext, state: ServiceState, worker: number, status: Status): void {
  const sent: number[] = [];
  for (const ticket of state.errands[worker]?.open ?? []) {
    const open = state.calls[ticket];
    open.isAwaited = false;
    if (open.call > 0) sent.push(open.call);
    else {
      ctx.cancelTimer(open.timer);
      leaveLine(state.connections, ticket);
      closeCall(state, ticket);
    }
  }
  // Only now, because each of these frees a connection for a call that waits.
  for (const call of sent) ctx.cancelCall(call);
  ctx.cancelWork(state.works[worker] ?? NO_EVENT);
  leaveCore(ctx, state, worker);
  finish(ctx, state, worker, status, null);
}

/** The reasons for a fallback, by the policy that refused or gave up the call. The text follows the node's name. */
const REASONS: Readonly<Record<string, string>> = {
  off: 'is switched off',
  connection: 'was not asked: no connection was free',
  'circuit-breaker': 'was not asked: its circuit breaker is open',
  bulkhead: 'was not asked: its bulkhead is full',
  timeout: 'did not answer in time',
  deadline: 'did not answer in time',
};

/** Goes on without the answer to a call. That degrades the answer, unless only a cache is missing. */
function doWithout(errand: Errand, planned: PlannedCall, to: string, by: string): void {
  if (!isOfCache(planned)) fallBack(errand, planned, `${to} ${REASONS[by] ?? 'did not answer well'}`);
}

function explainFailedCall(ctx: ServiceContext, call: OpenCall, by: string): void {
  if (!ctx.explain || !call.isAwaited) return;
  const cause = by in REASONS ? `{${call.to}} ${REASONS[by]}` : `The call to {${call.to}} has failed`;
  if (isOptional(ctx, call))
    ctx.explain(
      call.serving.request,
      'fallback',
      `${cause}. {${ctx.id}} ${isOfCache(call.planned) ? 'goes on without the cache' : 'uses a fallback'}.`,
    );
  else if (by === 'connection')
    ctx.explain(call.serving.request, 'rejected', `${cause}. {${ctx.id}} rejects the request.`);
}
