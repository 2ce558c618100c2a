/**
 * A service: workers with a bounded queue. It takes requests, and messages from queues and topics. Before it answers
 * it may call other nodes, use stores and send events. Each of these has its own timeout, circuit breaker, bulkhead and
 * retries, and a fallback if it is optional. Workers, connections and memory are limited.
 */
import { defineNodeKind, isGood, US_PER_MS } from '../../../kernel/index';
import type { CallEnd, Message, Plain, Probe, Timer, Unaffected, Work } from '../../../kernel/index';
import { leaveLine } from '../../../patterns/bulkhead/index';
import { changeLimits, createLimit } from '../../../patterns/concurrency-limit/index';
import { callingPolicies } from '../calling';
import { LOOKING_UP, SERVING } from '../step-words';
import {
  followRegistry,
  inspectLookup,
  LOOKUP,
  LOOKUP_ANSWERS,
  onLookupOutcome,
  onLookupTimer,
  staleCopy,
} from '../looking-up';
import { HEARTBEAT, keepRegistered, onHeartbeatOutcome, onHeartbeatTimer } from '../registering';
import type { RuleFile } from '../messages';
import { policy as breakerPolicy } from '../policies/circuit-breaker/index';
import { policy as bulkheadPolicy } from '../policies/bulkhead/index';
import { QUEUED, findWaiting, findWorker, probeStation, resizeStation, waitingCount } from '../station';
import { isClosing } from '../subscribing';
import { SERVICE } from '../kinds';
import { serviceActions, shutDown, STOP } from './actions';
import {
  askDependencies,
  onNoConnection,
  onOutcome,
  resizeConnections,
  useDependencies,
} from './dependencies';
import { cancelWaiting, onPatience, onRequest } from './door';
import { face } from './face';
import { FEED, followFeeds, isFetched, loseTopic, onFeedOutcome, onFeedTimer } from './feed';
import { serviceMetrics } from './metrics';
import { serviceParams } from './params';
import { dataWay } from './plan';
import { finish, showLimit, takeNext } from './serving';
import { isConfig, onReportTimer, REPORT, startSidecar, takeConfig } from './sidecar';
import { admits, HELD } from './sidecar-calls';
import { inspectSidecar, SIDECAR_HARMS, sidecarHarm } from './sidecar-words';
import { createState, limitSettings, type ServiceContext, type ServiceState } from './state';

function boot(ctx: ServiceContext, durable?: Plain): ServiceState {
  const state = createState(ctx);
  startSidecar(ctx, state, durable as RuleFile | undefined);
  useDependencies(ctx, state);
  followFeeds(ctx, state);
  useRegistries(ctx, state);
  showLimit(ctx, state.limit);
  return state;
}

function useRegistries(ctx: ServiceContext, state: ServiceState): void {
  state.registration = keepRegistered(ctx, state.registration, !state.draining);
  state.lookup = followRegistry(ctx, state.lookup, ctx.params.downstream);
}

function onMessage(ctx: ServiceContext, state: ServiceState, message: Message): void {
  const { sidecar } = state;
  if (sidecar && isConfig(message)) onConfig(ctx, state, message.from, message.body);
  else if (isClosing(message)) loseTopic(state, message.from);
  else if (!sidecar || admits(ctx, sidecar, message, isFetched(state, message)))
    onRequest(ctx, state, message);
}

function onConfig(ctx: ServiceContext, state: ServiceState, from: string, config: Plain): void {
  if (takeConfig(ctx, state, from, config)) useDependencies(ctx, state);
}

function onAnyOutcome(ctx: ServiceContext, state: ServiceState, end: CallEnd): void {
  if (end.data === FEED) onFeedOutcome(state, end);
  else if (end.data === HEARTBEAT) onHeartbeatOutcome(ctx, state.registration, end);
  else if (end.data === LOOKUP) onLookupOutcome(ctx, state.lookup, end);
  else if (end.data === REPORT) onConfig(ctx, state, end.to, end.answer);
  else onOutcome(ctx, state, end);
}

function onProbe(ctx: ServiceContext, state: ServiceState, probe: Probe): void {
  probeStation(ctx, state, probe, { weight: ctx.params.weight, draining: state.draining });
}

function onWork(ctx: ServiceContext, state: ServiceState, work: Work): void {
  const worker = Number(work.data);
  const job = state.station.workers[worker];
  if (job === null) return;
  if (isGood(job.status)) askDependencies(ctx, state, worker, job.message);
  else finish(ctx, state, worker, job.status, null);
}

/** The caller has given up. The request is removed from the queue, or its worker stops. */
function onCancel(ctx: ServiceContext, state: ServiceState, note: Message): void {
  const { station, works, calls, connections } = state;
  const waiting = findWaiting(station, note);
  if (waiting !== null) {
    cancelWaiting(ctx, state, waiting);
    return;
  }
  const worker = findWorker(station, note);
  if (worker < 0) return;
  if (calls[worker] > 0) ctx.cancelCall(calls[worker]);
  else {
    if (leaveLine(connections, worker)) ctx.cancelTimer(works[worker]);
    else ctx.cancelWork(works[worker]);
    finish(ctx, state, worker, 'cancelled', null);
  }
}

function onTimer(ctx: ServiceContext, state: ServiceState, timer: Timer): void {
  if (timer.name === 'connection') onNoConnection(ctx, state, Number(timer.data));
  else if (timer.name === FEED) onFeedTimer(ctx, state);
  else if (timer.name === HEARTBEAT) onHeartbeatTimer(ctx, state.registration, timer);
  else if (timer.name === LOOKUP) onLookupTimer(ctx, state.lookup, timer);
  else if (timer.name === STOP) ctx.die('shut down');
  else if (timer.name === REPORT) onReportTimer(ctx, state, timer);
  else if (timer.name === HELD) onMessage(ctx, state, timer.data as Message);
  else onPatience(ctx, state, timer);
}

function onParams(ctx: ServiceContext, state: ServiceState): void {
  const { params } = ctx;
  useDependencies(ctx, state);
  resizeConnections(ctx, state);
  if (!params.adaptive) state.limit = null;
  else if (state.limit === null) state.limit = createLimit(limitSettings(ctx), ctx.nowUs);
  else changeLimits(state.limit, limitSettings(ctx));
  showLimit(ctx, state.limit);
  resizeStation(state.station, params.workers);
  takeNext(ctx, state);
  followFeeds(ctx, state);
  useRegistries(ctx, state);
}

export const kind = defineNodeKind({
  kind: SERVICE,
  data: dataWay,
  title: 'Service',
  glyph: 'service',
  policies: [breakerPolicy, bulkheadPolicy, ...callingPolicies],
  params: serviceParams,
  metrics: serviceMetrics,
  boot,
  restart: boot,
  comesBackAfterUs: ({ startMs }) => startMs * US_PER_MS,
  memoryLimitBytes: ({ requestMb, memoryMb }) => (requestMb > 0 ? memoryMb * 1e6 : Infinity),
  expects: { answers: { lookup: 'instances' } },
  onMessage,
  onProbe,
  onCancel,
  onWork,
  onTimer,
  onOutcome: onAnyOutcome,
  onParams,
  onShutDown: (ctx, state) => (state.registration || state.sidecar ? shutDown(ctx, state) : 0),
  actions: serviceActions,
  face,
  inspect: (state: ServiceState) => ({
    draining: state.draining,
    busyWorkers: state.station.busy,
    waiting: waitingCount(state.station),
    ...(state.limit && { mayBeInside: Math.floor(state.limit.value) }),
    ...(state.connections.size < Infinity && { connections: state.connections.taken }),
    ...inspectLookup(state.lookup),
    ...(state.sidecar && { sidecar: inspectSidecar(state.sidecar) }),
    ...(state.telemetry.lastSpan && { lastSpan: state.telemetry.lastSpan }),
    serving: state.station.workers
      .filter((job) => job !== null)
      .map((job) => ({ request: job.message.request, sinceUs: job.startedAtUs })),
  }),
  noteMeaning: ({ type }) => (type === 'demand' || type === 'span' ? 'beat' : 'refusal'),
  tells: {
    explains: ({ state, params, it, isGone }) =>
      state?.dependencies.includes(it) && state.station.busy >= params.workers
        ? '{me} has no free thread for anybody: its threads wait for {it}'
        : (staleCopy(state?.lookup ?? null, it, isGone) ?? sidecarHarm(state?.sidecar ?? null)),
    answers: LOOKUP_ANSWERS,
    harm: [QUEUED, ...SIDECAR_HARMS],
  },
  unaffectedBy: ({ controlPlane, exportsTo }): Unaffected =>
    controlPlane === '' && exportsTo === '' ? { skew: 'compares no clocks' } : {},
  steps: {
    events: {
      ...SERVING,
      ...LOOKING_UP,
      connection: 'a worker of {me} has waited too long for a connection',
      feed: '{me} checks its subscription at the broker',
      heartbeat: '{me} sends its heartbeat to the registry',
      stop: '{me} has had its time to finish, and shuts down',
      report: 'the sidecar of {me} reports to the control plane',
      held: 'the sidecar of {me} looks at a request that it has held back',
      patience: '{me} checks whether a request has waited too long',
    },
  },
});
