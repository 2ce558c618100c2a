/** A request that has passed the checks: the cache, the call to its service, and retries. */
import { cacheByParams, isGood, type CallEnd } from '../../../kernel/index';
import { entriesOf, lookup, remove, store } from '../../../patterns/cache/cache';
import {
  isIdempotent,
  isPassing,
  isSafe,
  jsonResponse,
  lifetimeUsOf,
  madeAtUsOf,
  mayStore,
  problemResponse,
  sharingKey,
  withAge,
  type Cause,
  type HttpResponse,
} from '../../../patterns/edge/index';
import { answerFromCopy } from '../../../patterns/http-api/conditions';
import { countAttempt, countCall, judgeRetry, type RetrySettings } from '../../../patterns/retrying/index';
import { httpRequestIn, httpResponseIn } from '../../toolkit/http';
import { lasting } from '../../wording/phrases';
import { retrySettings } from '../../toolkit/policies/retry/params';
import { forward } from '../../toolkit/routing';
import { isLogin } from './checks';
import { refuse, respond } from './responding';
import {
  HELPERS,
  updateExchange,
  type Copy,
  type GatewayContext,
  type GatewayParams,
  type GatewayState,
  type Exchange,
} from './state';
import { describeAdmitted, WORDS } from './words';

export const retriesOf = cacheByParams((params: GatewayParams): RetrySettings =>
  retrySettings({
    attempts: params.retry ? params.retryAttempts : 1,
    backoff: params.retryBackoff,
    baseMs: params.retryBaseMs,
    capMs: params.retryCapMs,
    refused: params.retryRefused,
    budget: params.retryBudget,
    budgetRule: params.retryBudgetRule,
    budgetRatio: params.retryBudgetRatio,
    budgetTokens: params.retryBudgetTokens,
  }),
);

function respondFrom(ctx: GatewayContext, state: GatewayState, exchange: Exchange, copy: Copy): void {
  const response = withAge(copy.response, ctx.nowUs - copy.madeAtUs);
  respond(ctx, state, exchange, answerFromCopy(exchange.request, response));
}

export function serve(ctx: GatewayContext, state: GatewayState, exchange: Exchange): void {
  const { params } = ctx;
  countCall(state.budget, retriesOf(params));
  if (!params.cache || exchange.request.method !== 'GET') {
    callService(ctx, state, exchange);
    return;
  }
  const key = sharingKey(exchange.request, params.keysByUser ? exchange.user : null);
  const found = lookup(state.answers, key, ctx.nowUs);
  const flight = state.flights.get(key);
  const isFresh = found.outcome === 'hit' && ctx.nowUs < found.entry.value.freshUntilUs;
  if (isFresh || flight) {
    ctx.count('shared');
    ctx.explain?.(
      exchange.message.request,
      isFresh ? 'hit' : 'coalesced',
      `${describeAdmitted(ctx, exchange)}, and ${isFresh ? 'responds from its cache' : 'lets it wait for an identical request in flight'}.`,
    );
  }
  if (isFresh) respondFrom(ctx, state, exchange, found.entry.value);
  else if (flight) flight.push(exchange);
  else {
    state.flights.set(key, []);
    callService(ctx, state, updateExchange(exchange, { key }));
  }
}

export function callService(ctx: GatewayContext, state: GatewayState, exchange: Exchange): void {
  const { message, request, service, user } = exchange;
  // No server of the service is there, so nobody takes the connection.
  if (ctx.members(service).length === 0) {
    finish(ctx, state, exchange, 'noConnection', ctx.nowUs);
    return;
  }
  ctx.count('forwarded');
  ctx.explain?.(
    message.request,
    'routed',
    exchange.attempt > 0
      ? `{${ctx.id}} sends attempt ${exchange.attempt + 1} to {${service}}.`
      : `${describeAdmitted(ctx, exchange)}, ${exchange.key && 'misses its cache, '}and routes it to {${service}}.`,
  );
  const body = httpRequestIn(message) ? { ...request, user } : message.body;
  forward(
    ctx,
    service,
    { type: message.type, body },
    {
      policies: isLogin(ctx.params, request) ? HELPERS.auth : service,
      serving: message,
      data: updateExchange(exchange, { attempt: exchange.attempt + 1 }),
    },
  );
}

/** The response of the service, or why there is none. A service that speaks no HTTP is given its words. */
function responseOf({ service, user }: Exchange, { status, answer, by }: CallEnd): HttpResponse | Cause {
  const response = httpResponseIn(answer);
  if (response) return response;
  if (isGood(status)) return jsonResponse(200, { service, user });
  if (by === 'refused') return 'noConnection';
  if (by === 'reset') return 'badAnswer';
  if (status === 'failed') return problemResponse(500, `${service} has failed.`);
  if (status === 'rejected') return by === 'circuit-breaker' ? 'breakerOpen' : 'unavailable';
  return status === 'timedOut' ? 'tooLate' : 'badAnswer';
}

/** The retry policy cannot tell a POST from a GET, so the gateway asks the same rules itself. */
export function onServed(ctx: GatewayContext, state: GatewayState, end: CallEnd): void {
  const exchange = end.data as Exchange;
  const response = responseOf(exchange, end);
  ctx.span('forward', end.startedAtUs, exchange.message);
  const mayRetry =
    typeof response === 'string' && isPassing(response) && isIdempotent(exchange.request.method);
  if (mayRetry || isGood(end.status)) countAttempt(state.budget, retriesOf(ctx.params), end.status);
  if (mayRetry) {
    const { attempt, waitedUs, message } = exchange;
    const tried = {
      status: end.status,
      attempt,
      previousWaitUs: waitedUs,
      deadlineUs: message.deadlineUs || Infinity,
    };
    const waitUs = judgeRetry(retriesOf(ctx.params), state.budget, tried, ctx.nowUs, () =>
      ctx.uniform('retry'),
    );
    if (typeof waitUs === 'number') {
      ctx.count('retries');
      ctx.explain?.(
        message.request,
        'retry',
        `{${ctx.id}} will retry in ${lasting(waitUs)}: ${WORDS[response][1]}.`,
      );
      ctx.setTimer('retry', waitUs, updateExchange(exchange, { waitedUs: waitUs }));
      return;
    }
  }
  finish(ctx, state, exchange, response, end.startedAtUs);
}

/** The caller has cancelled a request. Identical ones that have waited for its response now call the service. */
export function dropExchange(ctx: GatewayContext, state: GatewayState, { key, message }: Exchange): void {
  ctx.abandon(message, 'cancelled');
  for (const one of endFlight(state, key)) callService(ctx, state, one);
}

/** @returns the requests that have waited for the response to this key */
function endFlight({ flights }: GatewayState, key: string): Exchange[] {
  const waiting = flights.get(key) ?? [];
  flights.delete(key);
  return waiting;
}

/** [ED14] [ED15] Null for a response that no other request may get. */
function copyOf(
  { key, request }: Exchange,
  response: HttpResponse,
  askedAtUs: number,
  nowUs: number,
): Copy | null {
  if (key === '' || !mayStore(request, response)) return null;
  const madeAtUs = madeAtUsOf(response, askedAtUs);
  const freshUntilUs = madeAtUs + (lifetimeUsOf(response, 'shared') ?? Infinity);
  return nowUs < freshUntilUs
    ? { $shared: true, target: request.target, response, madeAtUs, freshUntilUs }
    : null;
}

function finish(
  ctx: GatewayContext,
  state: GatewayState,
  exchange: Exchange,
  response: HttpResponse | Cause,
  askedAtUs: number,
): void {
  const { key, request } = exchange;
  const waiting = endFlight(state, key);
  if (typeof response === 'string') {
    for (const one of [exchange, ...waiting]) refuse(ctx, state, one, { cause: response });
    return;
  }
  const copy = copyOf(exchange, response, askedAtUs, ctx.nowUs);
  if (copy) store(state.answers, key, copy, ctx.nowUs, () => 0);
  if (!isSafe(request.method) && response.status < 400)
    for (const old of entriesOf(state.answers))
      if (old.value.target === request.target) remove(state.answers, old.key);
  respond(ctx, state, exchange, response);
  // An answer that may not be stored may not be given to those who have waited either.
  for (const one of waiting) {
    if (copy) respondFrom(ctx, state, one, copy);
    else callService(ctx, state, one);
  }
}
