/** The way of a request through the stages, and what the answers of helpers mean for it. */
import { isAnswered, type Ended, type Message } from '../../../kernel/index';
import { lookup, store } from '../../../patterns/cache/cache';
import { ORDERS, routeOf } from '../../../patterns/edge/index';
import { clientFields } from '../../serving/client-fields';
import { httpRequestIn, type HttpQuestion } from '../../serving/http';
import { chooseRoute } from '../../serving/routes';
import type { EdgeMessages } from '../messages';
import { audit } from './auditing';
import { accessOf, CHECKS, isLogin, resultOf, type Result } from './checks';
import { serve } from './forwarding';
import { refuse } from './responding';
import { namesOf, type GatewayContext, type GatewayState, type Passage } from './state';

/** A client that speaks no HTTP reads or puts its key under its route, or under the first one. */
function requestOf(message: Message, routes: readonly string[]): HttpQuestion {
  const { client = 0, key = 0, route = routes.at(0) ?? 'items' } = clientFields(message);
  const method = message.type === 'read' ? 'GET' : message.type === 'write' ? 'PUT' : 'POST';
  return { method, target: `/${route}/${key}`, headers: {}, body: '', client };
}

export function arrive(ctx: GatewayContext, state: GatewayState, message: Message): void {
  const { params } = ctx;
  const routes = namesOf(params.routes);
  const request = httpRequestIn(message) ?? requestOf(message, routes);
  const service = isLogin(params, request)
    ? params.auth
    : chooseRoute(ctx, message) || (routeOf(routes, request) ?? params.to);
  const start = { passed: 0, user: '', attempt: 0, waitedUs: 0, key: '' };
  check(ctx, state, { $shared: true, message, request, order: params.order, service, ...start });
}

/** Makes the next check, or serves a request that has passed them all. */
function check(ctx: GatewayContext, state: GatewayState, passage: Passage): void {
  const stage = ORDERS[passage.order].at(passage.passed);
  if (stage !== undefined) goOn(ctx, state, passage, CHECKS[stage](ctx, state, passage), ctx.nowUs);
  else {
    audit(ctx, state, passage, 'allowed');
    serve(ctx, state, passage);
  }
}

function goOn(
  ctx: GatewayContext,
  state: GatewayState,
  passage: Passage,
  result: Result,
  sinceUs: number,
): void {
  if (result === 'waits') return;
  const { order, passed, message } = passage;
  ctx.span(ORDERS[order][passed], sinceUs, message);
  if (result === 'passes') check(ctx, state, { ...passage, passed: passed + 1 });
  else if ('user' in result) check(ctx, state, { ...passage, user: result.user, passed: passed + 1 });
  else {
    if (ctx.params.auditsRefusals) audit(ctx, state, passage, result.cause);
    refuse(ctx, state, passage, result);
  }
}

export function onIntrospected(
  ctx: GatewayContext,
  state: GatewayState,
  end: Ended<EdgeMessages, 'introspect'>,
): void {
  const result: Result = isAnswered(end) ? resultOf(end.answer.found) : { cause: 'authFailed' };
  goOn(ctx, state, end.data as Passage, result, end.startedAtUs);
}

export function onDecided(
  ctx: GatewayContext,
  state: GatewayState,
  end: Ended<EdgeMessages, 'authorise'>,
): void {
  const passage = end.data as Passage;
  goOn(ctx, state, passage, decisionFor(ctx, state, passage, end), end.startedAtUs);
}

/** The engine is asked every time, so that a change counts at once. A cached decision only stands in for its silence. */
function decisionFor(
  ctx: GatewayContext,
  state: GatewayState,
  passage: Passage,
  end: Ended<EdgeMessages, 'authorise'>,
): Result {
  const key = JSON.stringify(accessOf(passage));
  state.without = '';
  if (isAnswered(end)) {
    const { verdict } = end.answer;
    store(state.decisions, key, verdict, ctx.nowUs, () => 0);
    return verdict === 'allowed' ? 'passes' : { cause: verdict };
  }
  const kept = lookup(state.decisions, key, ctx.nowUs);
  if (kept.outcome === 'hit') {
    state.without = 'cached decisions';
    ctx.count('oldDecisions');
    return kept.entry.value === 'allowed' ? 'passes' : { cause: kept.entry.value };
  }
  if (!ctx.params.failsOpen) return { cause: 'policyFailed' };
  state.without = 'fails open';
  ctx.count('undecided');
  return 'passes';
}
