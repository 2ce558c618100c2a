/**
 * An API gateway: the single entry point to a set of services. It checks each request in stages and routes it by path,
 * with timeout, circuit breaker, retries and a cache. Every request gets one HTTP response. The breaker counts every
 * outcome except `completed` as a failure, so a service behind it sends its 4xx as `completed`.
 */
import {
  defineNode,
  isAnswered,
  isCancelledByCaller,
  US_PER_MS,
  US_PER_S,
  type Ended,
  type Timer,
} from '../../../kernel/index';
import { createCache } from '../../../patterns/cache/cache';
import { createLimiters, useSettings, type LimiterSettings } from '../../../patterns/rate-limiting/index';
import { createBudget, fitBudget } from '../../../patterns/retrying/index';
import { policy as breakerPolicy } from '../../toolkit/policies/circuit-breaker/index';
import { breakerParams } from '../../toolkit/policies/circuit-breaker/params';
import { policyUse } from '../../toolkit/policies/flatten';
import { policy as timeoutPolicy } from '../../toolkit/policies/timeout/index';
import { routedBy, routedWay } from '../../toolkit/routes';
import { probeForwarder } from '../../toolkit/routing';
import { forwardingCancellations } from '../../toolkit/traits/forwarding-cancellations';
import { skippingDead } from '../../toolkit/traits/skipping-dead';
import { within } from '../../toolkit/traits/timeout';
import { API_GATEWAY } from '../kinds';
import type { EdgeMessages } from '../messages';
import { AUDIT_TIMEOUT_MS, onAudited, resumeAuditing, sendRecords } from './auditing';
import { callService, dropExchange, onServed, retriesOf } from './forwarding';
import { gatewayParams } from './params';
import { arrive, onDecided, onIntrospected } from './passing';
import { HELPERS, namesOf, type GatewayContext, type GatewayState, type Exchange } from './state';
import { gatewayMetrics } from './words';

const ENTRIES_KEPT = 1000;

function bucket(limit: number, burst: number): LimiterSettings {
  return { $shared: true, algorithm: 'tokenBucket', limit, periodUs: US_PER_S, burst, floorsRefill: false };
}

function stateAtStart({ params }: GatewayContext, durable: GatewayState['durable']): GatewayState {
  return {
    durable,
    isAuditing: false,
    byAddress: createLimiters(bucket(params.addressPerSec, params.burst)),
    byUser: createLimiters(bucket(params.userPerSec, params.burst)),
    keys: null,
    checkedAtUs: 0,
    decisions: createCache({ policy: 'lru', capacity: ENTRIES_KEPT }),
    without: '',
    answers: createCache({ policy: 'lru', capacity: ENTRIES_KEPT }),
    flights: new Map(),
    budget: createBudget(retriesOf(params)),
    lately: [],
    mainFailure: null,
    statuses: new Map(),
  };
}

function onStart(ctx: GatewayContext, state: GatewayState): void {
  onParams(ctx, state);
  if (ctx.params.tokens === 'verifies') ctx.setTimer('fetch', 0);
  sendRecords(ctx, state);
}

function onParams(ctx: GatewayContext, state: GatewayState): void {
  const { params } = ctx;
  const breaker = policyUse('circuit-breaker', 'breaker', breakerParams, params);
  for (const service of [...namesOf(`${params.routes} ${params.to}`), ...routedBy(ctx)])
    ctx.usePolicies(service, [...within(params.timeoutMs), ...breaker]);
  ctx.usePolicies(HELPERS.auth, within(params.authTimeoutMs));
  ctx.usePolicies(HELPERS.policy, within(params.policyTimeoutMs));
  ctx.usePolicies(HELPERS.audit, within(AUDIT_TIMEOUT_MS));
  useSettings(state.byAddress, bucket(params.addressPerSec, params.burst));
  useSettings(state.byUser, bucket(params.userPerSec, params.burst));
  fitBudget(state.budget, retriesOf(params));
  state.decisions.ttlUs = params.decisionMs * US_PER_MS;
  state.answers.ttlUs = params.cacheMs * US_PER_MS;
}

function fetchKeys(ctx: GatewayContext, _state: GatewayState, timer: Timer): void {
  ctx.repeatTimer(timer, ctx.params.fetchMs * US_PER_MS);
  ctx.call(ctx.params.auth, 'keys', null, { policies: HELPERS.auth, control: true });
}

function onOutcome(ctx: GatewayContext, state: GatewayState, end: Ended<EdgeMessages>): void {
  if (isCancelledByCaller(end)) dropExchange(ctx, state, end.data as Exchange);
  // A forwarded request may have any type, so its data tells it from the gateway's own questions.
  else if (((end.data as Exchange | null)?.attempt ?? 0) > 0) onServed(ctx, state, end);
  else if (end.type === 'introspect') onIntrospected(ctx, state, end);
  else if (end.type === 'authorise') onDecided(ctx, state, end);
  else if (end.type === 'audit') onAudited(ctx, state, end);
  else if (end.type === 'keys' && isAnswered(end) && end.startedAtUs >= (state.keys?.askedAtUs ?? 0))
    state.keys = { $shared: true, ...end.answer, askedAtUs: end.startedAtUs };
}

export const kind = defineNode({
  kind: API_GATEWAY,
  title: 'API gateway',
  takes: 'requests',
  hasRouting: true,
  data: routedWay,
  policies: [breakerPolicy, timeoutPolicy],
  params: gatewayParams,
  metrics: gatewayMetrics,
  traits: [skippingDead, forwardingCancellations],
  disk: (ctx: GatewayContext) => ({ stream: `${ctx.id} ${ctx.nowUs}`, made: 0, records: [] }),
  state: stateAtStart,
  onStart,
  expects: { answers: { introspect: 'found', keys: 'revoked', authorise: 'verdict', audit: 'confirmed' } },
  onMessage: (ctx, state, message) => {
    if (message.role !== 'note') arrive(ctx, state, message);
  },
  onProbe: probeForwarder,
  onOutcome,
  timers: {
    fetch: fetchKeys,
    audit: resumeAuditing,
    retry: (ctx, state, { data }) => {
      callService(ctx, state, data as Exchange);
    },
  },
  onParams,
  unaffectedBy: ({ addressLimit, userLimit, tokens }) => ({
    slow: 'forwards requests and does no processing of its own',
    ...(!addressLimit && !userLimit && tokens !== 'verifies' && { skew: 'compares no clocks' }),
  }),
  roots: ['fetch'],
});
