/**
 * The calls of a service: the steps of a request, the connection, the policies, and the answer after a
 * failure.
 */
import { isGood, NO_EVENT, US_PER_MS } from '../../../kernel/index';
import type { CallEnd, Message, Plain, PolicyUse, Status, Timer } from '../../../kernel/index';
import { freePermits, giveBack, joinLine, leaveLine, take } from '../../../patterns/bulkhead/index';
import { policy as breakerPolicy } from '../policies/circuit-breaker/index';
import { policy as bulkheadPolicy } from '../policies/bulkhead/index';
import { noteAcknowledged, storeBehind } from '../acknowledged';
import { behind, callingGroups, callingPolicies, callingUses } from '../calling';
import { clientFields } from '../client-fields';
import type { Row } from '../messages';
import { bulkheadParams } from '../policies/bulkhead/params';
import { breakerParams } from '../policies/circuit-breaker/params';
import { policyUse } from '../policies/flatten';
import { forward, inTurn, routeAmong } from '../routing';
import { within } from '../traits/timeout';
import { dependencyParams } from './dependency-params';
import { connectionsOf, type ServiceContext, type ServiceState, type ServiceTrait } from './state';
import {
  beginErrand,
  fallBack,
  isNeedless,
  isOfCache,
  isWrite,
  questionOf,
  requestIn,
  takeAnswer,
  type Errand,
} from './errand';
import { decline, isLeftOut } from './orders';
import { plansOf } from './plan';
import { finish } from './serving';
import { throughSidecar } from './sidecar-calls';
import { recordCall, withContext } from './telemetry';

/**
 * Key of the policies when there is only one dependency. With several dependencies, each has its own policies under
 * its name.
 */
const DOWNSTREAM = 'downstream';

export const callingOthers: ServiceTrait = {
  groups: {
    Connections: behind('connection', dependencyParams),
    Bulkheads: behind('bulkhead', dependencyParams),
    'Circuit breaker': behind('breaker', dependencyParams),
    ...callingGroups,
  },
  policies: [breakerPolicy, bulkheadPolicy, ...callingPolicies],
  events: { connection: 'a worker of {me} has waited too long for a connection' },
  onStart: useDependencies,
  onParams: (ctx, state) => {
    useDependencies(ctx, state);
    resizeConnections(ctx, state);
  },
  timers: { connection: onNoConnection },
};

/** Key of the policies for calls to a node. */
export function policyKey(dependencies: readonly string[], to: string): string {
  return dependencies.length > 1 ? to : DOWNSTREAM;
}

/** Reads the references and the policies from the parameters. */
export function useDependencies(ctx: ServiceContext, state: ServiceState): void {
  const { read, write } = (state.plans = plansOf(ctx));
  const { downstream } = ctx.params;
  state.routes = ctx.places(downstream);
  const others = [...read.steps, ...write.steps].flatMap(({ does, to }) => (does === 'downstream' ? [] : to));
  const asGroup = state.dependencies.filter((to) => to === downstream);
  setDependencies(ctx, state, [...new Set([...state.routes, ...others, ...asGroup])]);
}

/** The breaker and the other policies of a former dependency say nothing about a new one. */
function setDependencies(ctx: ServiceContext, state: ServiceState, now: readonly string[]): void {
  const before = state.dependencies;
  for (const to of before) {
    const key = policyKey(before, to);
    if (!now.includes(to) || key !== policyKey(now, to)) ctx.usePolicies(key, []);
  }
  state.dependencies = now;
  const policies = state.sidecar?.routes?.policies ?? policiesOf(ctx.params);
  for (const to of now) ctx.usePolicies(policyKey(now, to), policies);
}

function policiesOf(params: ServiceContext['params']): PolicyUse[] {
  return [
    ...within(params.downstreamTimeout ? params.downstreamTimeoutMs : 0, params.downstreamCancels),
    ...policyUse('circuit-breaker', 'breaker', breakerParams, params),
    ...policyUse('bulkhead', 'bulkhead', bulkheadParams, params),
    ...callingUses(params),
  ];
}

/** A worker has done its own part. It makes the calls that the request needs, and answers. */
export function askDependencies(
  ctx: ServiceContext,
  state: ServiceState,
  worker: number,
  message: Message,
): void {
  const plan = isWrite(message) ? state.plans.write : state.plans.read;
  const declined = decline(ctx, message);
  if (declined || plan.steps.length === 0) finish(ctx, state, worker, 'completed', declined);
  else {
    state.errands[worker] = beginErrand(plan);
    goOn(ctx, state, worker);
  }
}

/** Begins the next step that has something to ask, or answers after the last one. */
function goOn(ctx: ServiceContext, state: ServiceState, worker: number): void {
  const errand = state.errands[worker];
  const { steps } = errand.plan;
  const message = state.station.workers[worker]?.message;
  while (++errand.at < steps.length) {
    const step = steps[errand.at];
    if (isNeedless(errand, step) || (message && isLeftOut(errand, step, requestIn(message)))) continue;
    errand.to = step.does === 'downstream' ? downstreamOf(ctx, state, worker, step.to) : step.to;
    if (errand.to === '') continue;
    if (!ctx.params.feature && canDoWithout(ctx.params, errand.to)) doWithout(errand, 'off');
    else {
      if (freePermits(state.connections) > 0) call(ctx, state, worker);
      else waitForConnection(ctx, state, worker);
      return;
    }
  }
  if (message?.type === 'delivery' || message?.type === 'news') noteWritten(ctx, message, errand.answer);
  finish(ctx, state, worker, errand.status, errand.answer);
}

/** No client waits for a write from a queue or a topic. It counts as acknowledged when the service has done it. */
function noteWritten({ id, observer }: ServiceContext, message: Message, answer: Plain): void {
  const { version } = (answer ?? {}) as Partial<Row>;
  if (version === undefined) return;
  const { key = 0 } = clientFields(requestIn(message));
  noteAcknowledged(observer, storeBehind(observer, id, 'write'), key, version);
}

/** The node or group under `downstream` that the request of a worker needs; empty for none. */
function downstreamOf(
  ctx: ServiceContext,
  { routes, station }: ServiceState,
  worker: number,
  name: string,
): string {
  const message = station.workers[worker]?.message;
  if (!message) return '';
  const { downstreamRatio } = ctx.params;
  const routed = routes.length < 2 ? routes.at(0) : routeAmong(routes, message);
  const to = routed || (clientFields(message).route === undefined ? name : '');
  if (to === '' || downstreamRatio === 1) return to;
  return ctx.uniform('downstream') < downstreamRatio ? to : '';
}

/** Tells whether a fallback can replace the answer of a node. */
export function canDoWithout({ optional }: ServiceContext['params'], to: string): boolean {
  return optional === '' || optional === to;
}

function call(ctx: ServiceContext, state: ServiceState, worker: number): void {
  const job = state.station.workers[worker];
  if (job === null) return;
  const errand = state.errands[worker];
  const { to } = errand;
  // A group of routes gets policies only when a request without a route needs it as a whole.
  if (!state.dependencies.includes(to)) setDependencies(ctx, state, [...state.dependencies, to]);
  take(state.connections, worker);
  showConnections(ctx, state);
  state.works[worker] = NO_EVENT;
  const question = withContext(ctx, job.message, errand.at, questionOf(errand, job.message));
  const meshed = state.sidecar && throughSidecar(ctx, state.sidecar, to, question);
  const [first = '', ...elsewhere] = meshed?.targets ?? targetsOf(state, to);
  state.calls[worker] = forward(ctx, first, meshed ?? question, {
    elsewhere,
    policies: policyKey(state.dependencies, to),
    serving: job.message,
    data: worker,
    by: question.by,
  });
}

/** The nodes that the attempts of a call go to. Without a list of its own, the service leaves that to the kernel. */
function targetsOf({ lookup }: ServiceState, to: string): readonly string[] {
  return lookup?.name === to ? inTurn(lookup.instances ?? [], lookup.turn++) : [to];
}

function showConnections(ctx: ServiceContext, { connections }: ServiceState): void {
  if (ctx.params.connections > 0) ctx.gauge('connectionsTaken', connections.taken);
}

/** The number of connections has changed, or has become unlimited. */
function resizeConnections(ctx: ServiceContext, state: ServiceState): void {
  state.connections.size = connectionsOf(ctx);
  connectWaiting(ctx, state);
  ctx.gauge('connectionsTaken', ctx.params.connections > 0 ? state.connections.taken : 0);
}

function waitForConnection(ctx: ServiceContext, state: ServiceState, worker: number): void {
  joinLine(state.connections, worker);
  state.works[worker] = ctx.setTimer('connection', ctx.params.connectionWaitMs * US_PER_MS, worker);
}

/** A worker has waited too long for a connection. */
function onNoConnection(ctx: ServiceContext, state: ServiceState, { data }: Timer): void {
  const worker = Number(data);
  leaveLine(state.connections, worker);
  ctx.count('withoutConnection');
  endBadly(ctx, state, worker, 'rejected', 'connection');
}

/** A connection is free again. The worker that has waited longest gets it. */
function connectWaiting(ctx: ServiceContext, state: ServiceState): void {
  const { connections, works } = state;
  while (connections.line.length > 0 && freePermits(connections) > 0) {
    const [worker] = connections.line;
    ctx.cancelTimer(works[worker]);
    call(ctx, state, worker);
  }
}

export function onOutcome(ctx: ServiceContext, state: ServiceState, end: CallEnd): void {
  const worker = Number(end.data);
  recordCall(ctx, state, worker, end);
  if (end.attempts > 1) ctx.count('retries', end.attempts - 1);
  if (end.by === 'circuit-breaker') noteRefused(ctx, state, worker);
  else if (end.by === 'bulkhead') ctx.count('refusedByBulkhead');
  else ctx.observe('downstreamTimeMs', (ctx.nowUs - end.startedAtUs) / US_PER_MS);
  if (isGood(end.status) || !ctx.params.connectionsLeak) giveBack(state.connections);
  connectWaiting(ctx, state);
  showConnections(ctx, state);
  state.calls[worker] = 0;
  if (end.status === 'cancelled') finish(ctx, state, worker, end.status, null);
  else if (!isGood(end.status)) endBadly(ctx, state, worker, end.status, end.by);
  else {
    takeAnswer(state.errands[worker], end);
    goOn(ctx, state, worker);
  }
}

function noteRefused(ctx: ServiceContext, state: ServiceState, worker: number): void {
  const job = state.station.workers[worker];
  ctx.count('refusedByBreaker');
  if (job !== null) ctx.observe('refusedTimeMs', (ctx.nowUs - job.arrivedAtUs) / US_PER_MS);
}

/** A step has failed. The request fails too, unless it can do without the step. */
function endBadly(
  ctx: ServiceContext,
  state: ServiceState,
  worker: number,
  status: Status,
  by: string,
): void {
  const errand = state.errands[worker];
  const needsAnswer = !isOfCache(errand.plan.steps[errand.at]);
  if (needsAnswer && !(ctx.params.fallback && canDoWithout(ctx.params, errand.to))) {
    finish(ctx, state, worker, status, null);
    return;
  }
  doWithout(errand, by);
  goOn(ctx, state, worker);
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

/** Goes on without the answer to the present step. That degrades the answer, unless only a cache is missing. */
function doWithout(errand: Errand, by: string): void {
  if (!isOfCache(errand.plan.steps[errand.at]))
    fallBack(errand, `${errand.to} ${REASONS[by] ?? 'did not answer well'}`);
}
