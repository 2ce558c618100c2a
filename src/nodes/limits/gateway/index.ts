/**
 * A rate-limiting gateway: forwards requests within the limit of their client, and rejects the rest. It counts requests
 * locally, or in a store that all gateways share.
 */
import {
  copyPlain,
  counter,
  defineNode,
  gauge,
  histogram,
  isAnswered,
  isCancelledByCaller,
  US_PER_MS,
  withHarm,
} from '../../../kernel/index';
import type { Context, Ended, Message, Question, Received, Timer } from '../../../kernel/index';
import {
  admit,
  admitKey,
  createLimiter,
  createLimiters,
  headersOf,
  storedValues,
  useSettings,
} from '../../../patterns/rate-limiting/index';
import type {
  Decision,
  Limiter,
  LimiterSettings,
  RateLimitHeaders,
} from '../../../patterns/rate-limiting/index';
import { limiterSettings } from '../../toolkit/params/limiter';
import { probeForwarder } from '../../toolkit/routing';
import { forwardingCancellations } from '../../toolkit/traits/forwarding-cancellations';
import { skippingDead } from '../../toolkit/traits/skipping-dead';
import { timeout } from '../../toolkit/traits/timeout';
import { describeDecision } from '../explain';
import { createDeciding, EVERYONE, noteVerdict, verdictOf } from '../limiting';
import { noteWindowCount } from '../window-history';
import { GATEWAY } from '../kinds';
import type { ClientRequest, CounterMessages, GatewayMessages, LimitBody } from '../messages';
import { noteAdmitted } from './admitted';
import { gatewayParams } from './params';
import type { GatewayState } from './state';

export type GatewayContext = Context<typeof gatewayParams, GatewayMessages>;

/** An accepted request, and the headers for its answer. */
type Passing = {
  message: ClientRequest;
  headers: RateLimitHeaders;
};

/** The call data of a save: the gateway ignores the end of that call. */
const NOBODY = null;

function settingsOf({ params }: GatewayContext): LimiterSettings {
  return limiterSettings({
    algorithm: params.limiterAlgorithm,
    limit: params.limiterLimit,
    windowMs: params.limiterWindowMs,
    burst: params.limiterBurst,
    passesAtOnce: params.limiterPassesAtOnce,
    floorsRefill: params.limiterFloorsRefill,
  });
}

/** Without a store there is nothing to share. */
export function countsAlone({ scope, store }: GatewayContext['params']): boolean {
  return scope === 'alone' || store === '';
}

function onMessage(ctx: GatewayContext, state: GatewayState, message: Received<GatewayMessages>): void {
  const { params } = ctx;
  // A gateway is no counter store.
  if (message.type === 'take' || message.type === 'load' || message.type === 'save')
    ctx.reply(message, 'failed');
  else if (!params.limiter) passOn(ctx, state, { message, headers: {} });
  else if (countsAlone(params)) {
    obey(ctx, state, message, admitKey(state.limiters, keyOf(ctx, message), ctx.clockUs()));
  } else {
    const { settings } = state.limiters;
    const body: LimitBody = { key: keyOf(ctx, message), settings, request: nameOf(message) };
    ctx.explain?.(
      message.request,
      'limit check',
      `{${ctx.id}} checks the rate limit at {${params.store}}, which counts for all gateways.`,
    );
    askStore(ctx, params.readsThenWrites ? 'load' : 'take', body, message);
  }
}

function askStore<T extends keyof CounterMessages>(
  ctx: GatewayContext,
  type: T,
  body: Question<GatewayMessages, T>,
  message: ClientRequest,
): void {
  ctx.call(ctx.params.store, type, body, {
    policies: 'store',
    serving: message,
    data: type === 'save' ? NOBODY : message,
  });
}

function keyOf(ctx: GatewayContext, { body }: ClientRequest): number {
  if (ctx.params.limitPer === 'everyone') return EVERYONE;
  return body?.client ?? 0;
}

function nameOf({ from, to, number }: Message): string {
  return `${from}->${to}#${number}`;
}

function onOutcome(ctx: GatewayContext, state: GatewayState, end: Ended<GatewayMessages>): void {
  if (end.data === NOBODY) return;
  if (end.type !== 'take' && end.type !== 'load') {
    const { message, headers } = end.data as Passing;
    if (isCancelledByCaller(end)) ctx.abandon(message, 'cancelled');
    else ctx.reply(message, end.status, { ...end.answer, headers });
    return;
  }
  const message = end.data as ClientRequest;
  if (isCancelledByCaller(end)) {
    ctx.abandon(message, 'cancelled');
    return;
  }
  ctx.observe('storeTimeMs', (ctx.nowUs - end.startedAtUs) / US_PER_MS);
  if (!isAnswered(end)) doWithoutStore(ctx, state, message);
  else if ('decision' in end.answer) carryOut(ctx, state, message, end.answer.decision);
  else decide(ctx, state, message, end.answer.limiter);
}

/** Decides with the limiter of the store, and writes it back. Other gateways may have read the same limiter before that. */
function decide(
  ctx: GatewayContext,
  state: GatewayState,
  message: ClientRequest,
  limiter: Limiter | null,
): void {
  const { settings } = state.limiters;
  const own = limiter ? copyPlain(limiter) : createLimiter(settings, ctx.clockUs());
  const decided = admit(own, settings, ctx.clockUs());
  const key = keyOf(ctx, message);
  if (decided.allowed)
    askStore(ctx, 'save', { key, settings, request: nameOf(message), limiter: own }, message);
  obey(ctx, state, message, decided);
}

/** Notes a decision of the gateway itself, and carries it out. */
function obey(ctx: GatewayContext, state: GatewayState, message: ClientRequest, decision: Decision): void {
  const { settings } = state.limiters;
  noteVerdict(state.deciding, verdictOf(decision, nameOf(message), keyOf(ctx, message), ctx.nowUs, settings));
  noteWindowCount(ctx, state.limiters, keyOf(ctx, message));
  carryOut(ctx, state, message, decision);
}

function carryOut(
  ctx: GatewayContext,
  state: GatewayState,
  message: ClientRequest,
  decision: Decision,
): void {
  const headers = headersOf(decision, state.limiters.settings, ctx.params.limitFields);
  ctx.explain?.(
    message.request,
    ...describeDecision(ctx.id, ctx.params.to, decision, state.limiters.settings, keyOf(ctx, message)),
  );
  if (!decision.allowed) {
    ctx.count('refused');
    ctx.reply(message, 'rejected', { headers });
  } else if (decision.delayUs > 0) {
    ctx.gauge('held', ++state.held);
    ctx.setTimer('release', decision.delayUs, { message, headers, sinceUs: ctx.nowUs });
  } else passOn(ctx, state, { message, headers });
}

/** Without an answer of the store, the gateway accepts every request, or refuses every request. */
function doWithoutStore(ctx: GatewayContext, state: GatewayState, message: ClientRequest): void {
  const allowed = ctx.params.storeDown === 'open';
  const { settings } = state.limiters;
  state.deciding.latest = {
    $shared: true,
    request: nameOf(message),
    key: keyOf(ctx, message),
    atUs: ctx.nowUs,
    allowed,
    by: 'failure',
    settings,
    remaining: 0,
  };
  ctx.count('undecided');
  ctx.explain?.(
    message.request,
    `fails ${ctx.params.storeDown}`,
    `{${ctx.id}} gets no count from {${ctx.params.store}}, and fails ${allowed ? 'open: the request passes unchecked' : 'closed: the request gets an error'}.`,
  );
  if (allowed) passOn(ctx, state, { message, headers: {} });
  else ctx.reply(message, 'failed', { headers: {} });
}

/** A request leaves the leaky bucket. */
function release(ctx: GatewayContext, state: GatewayState, timer: Timer): void {
  const { sinceUs, ...passing } = timer.data as Passing & { sinceUs: number };
  ctx.gauge('held', --state.held);
  ctx.span('held', sinceUs, passing.message);
  passOn(ctx, state, passing);
}

function passOn(ctx: GatewayContext, { limiters }: GatewayState, passing: Passing): void {
  const { message } = passing;
  ctx.count('letIn');
  ctx.observe('admittedInWindow', noteAdmitted(ctx, ctx.params.to, keyOf(ctx, message), limiters.settings));
  const body = ctx.params.stamps ? { ...message.body, stampedAtUs: ctx.clockUs() } : message.body;
  ctx.call(ctx.params.to, message.type, body, {
    policies: 'to',
    serving: message,
    data: passing,
  });
}

function onParams(ctx: GatewayContext, state: GatewayState): void {
  useSettings(state.limiters, settingsOf(ctx));
}

export const kind = defineNode({
  kind: GATEWAY,
  title: 'Gateway',
  takes: 'requests',
  params: gatewayParams,
  metrics: {
    letIn: counter('requests', 'requests forwarded'),
    refused: counter('requests', 'requests above the limit'),
    undecided: withHarm(
      counter('requests', 'requests accepted or rejected without a response from the store', 'less'),
      {
        to: 'users',
        one: 'request was decided without the store',
        many: 'requests were decided without the store',
      },
    ),
    held: gauge('requests', 'requests that wait in the leaky bucket', 'less', 'memory'),
    admittedInWindow: histogram(
      'requests',
      'for each forwarded request, those of its client that all gateways forwarded in the last window',
    ),
    storedValues: gauge('values', 'counters, timestamps and delayed requests in memory', 'less', 'memory'),
    storeTimeMs: histogram('ms', 'time until the store responds', 'less'),
  },
  traits: [
    timeout('to', 'toTimeoutMs'),
    timeout('store', 'storeTimeoutMs'),
    skippingDead,
    forwardingCancellations,
  ],
  state: (ctx: GatewayContext): GatewayState => ({
    limiters: createLimiters(settingsOf(ctx)),
    deciding: createDeciding(),
    held: 0,
  }),
  sample: (sampling, { limiters, held }) => {
    sampling.gauge('storedValues', storedValues(limiters) + held);
  },
  onMessage,
  onProbe: probeForwarder,
  onOutcome,
  timers: { release },
  onParams,
  scaling: { noun: 'gateway' },
  unaffectedBy: (params) => ({
    slow: 'forwards requests and does no processing of its own',
    ...(params.stamps || (params.limiter && (countsAlone(params) || params.readsThenWrites))
      ? {}
      : { skew: 'uses the clock of the store' }),
  }),
});
