/** A load balancer: picks a server for each request with the configured strategy, and avoids unhealthy servers. */
import { defineNode, isCancelledByCaller, isGood, US_PER_MS } from '../../../kernel/index';
import type { CallEnd, Probe, Received, Timer } from '../../../kernel/index';
import {
  createBalancer,
  isSticky,
  observe,
  pick,
  type BalancerState,
} from '../../../patterns/balancing/index';
import { getsRequests, requestEnded } from '../../../patterns/health/index';
import { policy as breakerPolicy } from '../../toolkit/policies/circuit-breaker/index';
import { breakerParams } from '../../toolkit/policies/circuit-breaker/params';
import { policyUse } from '../../toolkit/policies/flatten';
import { policy as timeoutPolicy } from '../../toolkit/policies/timeout/index';
import { clientFields } from '../../toolkit/client-fields';
import { forwardingCancellations } from '../../toolkit/traits/forwarding-cancellations';
import { fetchingLists, followRegistry } from '../../toolkit/traits/looking-up';
import { routedBy, routedWay } from '../../toolkit/routes';
import { forward } from '../../toolkit/routing';
import { within } from '../../toolkit/traits/timeout';
import { BALANCER } from '../kinds';
import type { BalancingMessages } from '../messages';
import { forgetClients, noteClient } from './affinity';
import { describeNoPick, describePick } from './explain';
import { chooseGroup, chooserOf, routeFor } from './groups';
import { takeEndpoints } from './endpoints';
import {
  checkFleet,
  createFleet,
  enrolMembers,
  loadOf,
  noteHealth,
  refreshCandidates,
  rulesOf,
  serves,
  showHealthy,
  type BalancerContext,
  type Fleet,
} from './fleet';
import { LOST, noteEnded, noteSent } from './in-flight';
import { balancerMetrics } from './metrics';
import { balancerParams } from './params';
import {
  endLoadProbe,
  endProbe,
  giveTurns,
  LOAD_ONLY,
  PROBE,
  probeAll,
  takeTurn,
  type ProbeEnd,
} from './probing';
import { beginRetirement, endRetirements } from './retirement';
import type { BalancerNodeState } from './state';
import { noteStrategyChange } from './strategy-change';
import {
  createLine,
  letOvertake,
  limitOf,
  lineLength,
  nextInLine,
  passOverFull,
  waitInLine,
  type Request,
} from './waiting';

function createState(ctx: BalancerContext): BalancerNodeState {
  return {
    made: madeOf(ctx),
    group: groupsOf(ctx),
    ...newBalancers(ctx),
    fleet: createFleet(),
    line: createLine(),
    retiring: new Map(),
    servedBy: new Map(),
    servedAtUs: new Map(),
  };
}

function onStart(ctx: BalancerContext, state: BalancerNodeState): void {
  state.fleet.lookup = followRegistry(ctx, null, ctx.params.servers);
  enrolMembers(ctx, state.fleet, true);
  guardServers(ctx, state);
  ctx.setTimer('probe', ctx.params.probeIntervalMs * US_PER_MS);
  giveTurns(ctx, state.fleet);
}

function newBalancers(ctx: BalancerContext) {
  const { strategy, withReplacement, loadFactor, decayMs } = ctx.params;
  const one = (): BalancerState => createBalancer(strategy, { withReplacement, loadFactor, decayMs });
  return {
    balancer: one(),
    canaryBalancer: one(),
    routeBalancers: new Map(routedBy(ctx).map((name) => [name, one()])),
  };
}

const groupsOf = ({ params }: BalancerContext): string => `${params.servers} ${params.canary}`;

function madeOf(ctx: BalancerContext): string {
  const { strategy, withReplacement, loadFactor, decayMs } = ctx.params;
  return [strategy, withReplacement, loadFactor, decayMs].join(' ');
}

/** Each server has policies of its own. */
function guardServers(ctx: BalancerContext, state: BalancerNodeState): void {
  const { params } = ctx;
  const limit = within(params.serverTimeoutMs);
  const breaker = policyUse('circuit-breaker', 'breaker', breakerParams, params);
  for (const { id } of state.fleet.candidates) ctx.usePolicies(id, [...limit, ...breaker]);
  ctx.usePolicies('probe', within(params.probeTimeoutMs));
}

function onMessage(
  ctx: BalancerContext,
  state: BalancerNodeState,
  message: Received<BalancingMessages>,
): void {
  if (message.type === 'endpoints') {
    takeEndpoints(ctx, state.fleet, message.body.ready);
    ctx.reply(message, 'completed');
  } else if (message.role !== 'control') {
    const route = routeFor(ctx, message, isSticky(ctx.params.strategy));
    passOn(ctx, state, { message, route, refusedBy: [], sinceUs: ctx.nowUs });
  } else if (message.type === 'retirement') beginRetirement(ctx, state.fleet, state.retiring, message);
  else {
    state.fleet.isScaled = true;
    ctx.reply(message, 'completed', loadOf(state.fleet));
  }
}

/** A balancer without a server is of no use to the balancer in front of it. */
function onProbe(ctx: BalancerContext, { fleet }: BalancerNodeState, probe: Probe): void {
  if (fleet.health.some((one) => getsRequests(one, fleet.panic))) ctx.answerProbe(probe);
  else ctx.reply(probe, 'failed');
}

/** Sends a request to a server that has not refused it yet, or lets it wait for a server. */
function passOn(ctx: BalancerContext, state: BalancerNodeState, request: Request): void {
  const { fleet } = state;
  const { message, refusedBy, route } = request;
  const tiesClients = isSticky(ctx.params.strategy);
  refreshCandidates(ctx, fleet, rulesOf(ctx.params));
  passOverUnfit(ctx, fleet, request);
  const someUsable = passOverFull(fleet, limitOf(ctx, tiesClients));
  const { client = 0 } = clientFields(message);
  const balancer =
    state.routeBalancers.get(route) ?? chooseGroup(ctx, state, tiesClients ? client : undefined);
  const index = pick(balancer, fleet.candidates, { client, nowUs: ctx.nowUs }, () => ctx.uniform('pick'));
  if (index < 0) {
    const isQueued = someUsable && waitInLine(ctx, state.line, request);
    ctx.explain?.(message.request, ...describeNoPick(ctx, state, request, { someUsable, isQueued }));
    if (!isQueued) ctx.reply(message, 'rejected');
    return;
  }
  ctx.explain?.(message.request, ...describePick(ctx, state, balancer, index, request));
  const { id } = fleet.candidates[index];
  // Only the first server counts. After a refusal, the next server says nothing about where the client belongs.
  if (refusedBy.length === 0 && route === '') noteClient(ctx, state, client, index);
  if (fleet.panic) ctx.count('sentInPanic');
  const call = forward(ctx, id, message, { policies: id, serving: message, data: request });
  noteSent(ctx, fleet, index, call, message);
}

/** Excludes the servers that have refused a request, or are not for its route, from the next pick. */
function passOverUnfit(ctx: BalancerContext, fleet: Fleet, { refusedBy, route }: Request): void {
  if (refusedBy.length === 0 && route === '' && fleet.routed.size === 0) return;
  for (const candidate of fleet.candidates)
    if (refusedBy.includes(candidate.id) || !serves(ctx, fleet, route, candidate.id))
      candidate.usable = false;
}

/** Sends waiting requests to the servers that have room now. */
function callNext(ctx: BalancerContext, state: BalancerNodeState): void {
  const { fleet, line } = state;
  if (lineLength(line) === 0) return;
  const limit = limitOf(ctx, isSticky(ctx.params.strategy));
  const { candidates, servers, health, panic } = fleet;
  const hasRoom = (i: number): boolean => getsRequests(health[i], panic) && servers[i].load.length < limit;
  const mayGo = ({ refusedBy, route }: Request): boolean =>
    candidates.some(({ id }, i) => hasRoom(i) && !refusedBy.includes(id) && serves(ctx, fleet, route, id));
  while (candidates.some((_, i) => hasRoom(i))) {
    if (state.routeBalancers.size > 0) letOvertake(line, mayGo);
    const next = nextInLine(ctx, line, mayGo);
    if (next === null) return;
    passOn(ctx, state, next);
  }
}

function onOutcome(ctx: BalancerContext, state: BalancerNodeState, end: CallEnd): void {
  const { fleet } = state;
  const index = fleet.candidates.findIndex((candidate) => candidate.id === end.to);
  if (end.data === PROBE || end.data === LOAD_ONLY) {
    if (index < 0) return;
    if (end.data === PROBE) endProbe(ctx, fleet, state.retiring, index, end as ProbeEnd);
    else endLoadProbe(ctx, fleet.servers[index], end as ProbeEnd);
    callNext(ctx, state);
    return;
  }
  const request = end.data as Request;
  const rules = rulesOf(ctx.params);
  noteEnded(ctx, fleet, index, end);
  if (isCancelledByCaller(end)) {
    ctx.abandon(request.message, 'cancelled');
    useFreedRoom(ctx, state);
    return;
  }
  if (end.status === 'cancelled') {
    ctx.abandon(request.message, 'dropped');
    return;
  }
  if (end.by === 'circuit-breaker') {
    passOn(ctx, state, { ...request, refusedBy: [...request.refusedBy, end.to] });
    return;
  }
  if (index >= 0) {
    const health = fleet.health[index];
    noteHealth(
      ctx,
      fleet,
      index,
      requestEnded(health, fleet.health, rules, !isGood(end.status), ctx.nowUs),
      rules,
    );
    observe(
      chooserOf(ctx, state, request.route, end.to),
      end.to,
      (ctx.nowUs - end.startedAtUs) / US_PER_MS,
      ctx.nowUs,
    );
  }
  if (end.by === 'refused' && ctx.params.redispatch)
    passOn(ctx, state, { ...request, refusedBy: [...request.refusedBy, end.to] });
  else {
    ctx.observe('responseTimeMs', (ctx.nowUs - request.sinceUs) / US_PER_MS);
    ctx.reply(request.message, end.status, end.answer);
  }
  useFreedRoom(ctx, state);
}

/** A request has left its server, which may now retire or take the next one. */
function useFreedRoom(ctx: BalancerContext, state: BalancerNodeState): void {
  if (state.retiring.size > 0) endRetirements(ctx, state.fleet, state.retiring);
  callNext(ctx, state);
}

function checkHealth(ctx: BalancerContext, state: BalancerNodeState): void {
  checkFleet(ctx, state.fleet, rulesOf(ctx.params));
  callNext(ctx, state);
}

function probeRound(ctx: BalancerContext, state: BalancerNodeState, timer: Timer): void {
  if (state.retiring.size > 0) endRetirements(ctx, state.fleet, state.retiring);
  ctx.repeatTimer(timer, ctx.params.probeIntervalMs * US_PER_MS);
  probeAll(ctx, state.fleet);
}

function onParams(ctx: BalancerContext, state: BalancerNodeState): void {
  const { lookup } = state.fleet;
  state.fleet.lookup = followRegistry(ctx, lookup, ctx.params.servers);
  if (state.group !== groupsOf(ctx) || state.fleet.lookup !== lookup) {
    state.group = groupsOf(ctx);
    // Whoever points a balancer at other servers means that they are ready.
    enrolMembers(ctx, state.fleet, true);
  }
  if (state.made !== madeOf(ctx)) {
    Object.assign(state, newBalancers(ctx));
    state.made = madeOf(ctx);
    noteStrategyChange(ctx);
    forgetClients(state);
  }
  guardServers(ctx, state);
  checkFleet(ctx, state.fleet, rulesOf(ctx.params));
  showHealthy(ctx, state.fleet);
  giveTurns(ctx, state.fleet);
  callNext(ctx, state);
}

function onMembers(ctx: BalancerContext, state: BalancerNodeState): void {
  enrolMembers(ctx, state.fleet, false);
  if (state.fleet.ready) takeEndpoints(ctx, state.fleet, state.fleet.ready);
  guardServers(ctx, state);
  giveTurns(ctx, state.fleet);
  endRetirements(ctx, state.fleet, state.retiring);
  callNext(ctx, state);
}

export const kind = defineNode({
  kind: BALANCER,
  title: 'Load balancer',
  takes: 'requests',
  hasRouting: true,
  data: routedWay,
  policies: [breakerPolicy, timeoutPolicy],
  params: balancerParams,
  metrics: balancerMetrics,
  expects: { answers: { lookup: 'instances' } },
  traits: [fetchingLists(({ fleet }: BalancerNodeState) => fleet.lookup, onMembers), forwardingCancellations],
  state: createState,
  onStart,
  timers: {
    probe: probeRound,
    health: checkHealth,
    [LOST]: (ctx, _state, { data }) => {
      ctx.cancelCall(Number(data));
    },
    turn: (ctx, { fleet }, { data }) => {
      takeTurn(ctx, fleet, data as string);
    },
  },
  onMessage,
  onProbe,
  onOutcome,
  onParams,
  onMembers,
  unaffectedBy: { slow: 'forwards requests and does no processing of its own', skew: 'compares no clocks' },
});
