/**
 * Clients: the load generator, where each logical request starts and ends. In an open loop, arrivals do not depend on
 * responses. In a closed loop, a fixed number of users each wait for a response and a think time, and send again.
 */
import {
  counter,
  defineNode,
  gauge,
  histogram,
  isAnswered,
  isGood,
  nextArrivalUs,
  NO_EVENT,
  US_PER_MS,
  US_PER_S,
  zipfTable,
  withHarm,
} from '../../../kernel/index';
import type {
  Context,
  Ended,
  EventHandle,
  Operation,
  SentRequest,
  Shape,
  Sizes,
  Timer,
} from '../../../kernel/index';
import { tokensIn } from '../../../patterns/retrying/index';
import { bytesIn } from '../../toolkit/sizes';
import { noteAcknowledged, storeBehind, versionsOf } from '../../toolkit/acknowledged';
import { callingGroups, callingPolicies, callingUses } from '../../toolkit/calling';
import { READS_AND_WRITES } from '../../toolkit/reads-and-writes';
import type { ClientMessages, RequestBody } from '../../toolkit/messages';
import { lasting } from '../../wording/phrases';
import type { RetryPolicyState } from '../../toolkit/policies/retry/index';
import { requestAction } from '../../toolkit/request-action';
import { askable, living } from '../../toolkit/routing';
import { TRAFFIC_SOURCE } from '../../toolkit/kinds';
import { skippingDead } from '../../toolkit/traits/skipping-dead';
import { callUsers, holdBackSurplus, think } from '../../toolkit/traits/users';
import { within } from '../../toolkit/traits/timeout';
import { sourceChoices } from './choices';
import {
  checkDemand,
  onDemand,
  renewSubscription,
  updateSubscription,
  useCredit,
  type Publishing,
  type SourceMessages,
} from './demand';
import { createKeys, keyToWrite, knowsAhead, peekKey, takeKey, type Keys } from './keys';
import { sourceParams } from './params';

export type SourceContext = Context<typeof sourceParams, SourceMessages>;

export type SourceState = Publishing & {
  /** Nodes among which the requests are divided. */
  targets: string[];
  /** Exact time of the next arrival, including the fraction of a microsecond. */
  nextUs: number;
  arrival: EventHandle;
  /** The rate at which the next arrival was drawn. */
  rate: number;
  /** Number of active users of the closed loop, and users who are held back. */
  users: number;
  heldBack: number[];
  inFlight: number;
  keys: Keys;
  /** The stores that its reads and its writes end in. */
  stores: Record<Operation, string>;
  sizes: Sizes | undefined;
};

/** The data of a call. `atLeast` is the newest version that was acknowledged before it. */
type Pending = { request: number; user: number; key: number; atLeast: number };

function shapeOf(params: SourceContext['params']): Shape {
  return { name: params.shape, peak: params.peak, periodUs: params.periodSec * US_PER_S };
}

function createState(ctx: SourceContext): SourceState {
  return {
    targets: [...askable(ctx, ctx.params.to)],
    nextUs: ctx.nowUs,
    arrival: NO_EVENT,
    rate: 0,
    users: 0,
    heldBack: [],
    inFlight: 0,
    keys: createKeys(),
    stores: storesOf(ctx),
    sizes: sizesOf(ctx),
  };
}

function onStart(ctx: SourceContext, state: SourceState): void {
  updateSubscription(ctx, state);
  if (ctx.params.mode === 'open') {
    drawArrival(ctx, state);
    if (state.nextUs < Infinity) state.arrival = ctx.setTimer('arrival', dueInUs(ctx, state));
  } else callUsers(ctx, state);
}

function sizesOf({ observer, params: { to, requestKb, answerKb } }: SourceContext): Sizes | undefined {
  const [write, read] = [bytesIn(requestKb), bytesIn(answerKb) ?? observer.answerBytes(to)];
  return write || read ? { write, read } : undefined;
}

function storesOf({ observer, params: { to, route } }: SourceContext): SourceState['stores'] {
  return { read: storeBehind(observer, to, 'read', route), write: storeBehind(observer, to, 'write', route) };
}

function hasPolicies({ timeoutMs, retry, deadline, throttle, limiter }: SourceContext['params']): boolean {
  return timeoutMs > 0 || retry || deadline || throttle || limiter;
}

/** Updates the gauge of the retry budget. */
function showBudget(ctx: SourceContext): void {
  if (!ctx.params.retry || !ctx.params.retryBudget) return;
  const state = ctx.policyState('request', 'retry') as RetryPolicyState | undefined;
  if (state) ctx.gauge('retryTokens', tokensIn(state.budget));
}

function currentRate(ctx: SourceContext): number {
  return ctx.params.ratePerSec * ctx.trafficFactor;
}

/** Draws the time of the next request, counted from the exact time of the last one. */
function drawArrival(ctx: SourceContext, state: SourceState): void {
  const area = ctx.params.arrivals === 'poisson' ? ctx.sample('arrivals', UNIT_EXPONENTIAL) : 1;
  state.rate = currentRate(ctx);
  const fromUs = Math.max(state.nextUs, ctx.params.startSec * US_PER_S);
  state.nextUs = nextArrivalUs(shapeOf(ctx.params), state.rate, fromUs, area);
}

const UNIT_EXPONENTIAL = { name: 'exponential', mean: 1, cv: 1 } as const;

function dueInUs(ctx: SourceContext, state: SourceState): number {
  return Math.max(0, Math.round(state.nextUs) - ctx.nowUs);
}

function endThinking(ctx: SourceContext, state: SourceState, { data }: Timer): void {
  if (!holdBackSurplus(ctx, state, Number(data))) ask(ctx, state, Number(data));
}

function arrive(ctx: SourceContext, state: SourceState, timer: Timer): void {
  drawArrival(ctx, state);
  state.arrival = state.nextUs < Infinity ? ctx.repeatTimer(timer, dueInUs(ctx, state)) : NO_EVENT;
  const { maxInFlight } = ctx.params;
  const isBlocked = maxInFlight > 0 && state.inFlight >= maxInFlight;
  if (isBlocked || !checkDemand(ctx, state)) ctx.count('notSent');
  else ask(ctx, state, -1);
}

/** Starts a logical request. `user` is −1 in the open loop, and for a request that is `sent` by hand. */
function ask(ctx: SourceContext, state: SourceState, user: number, sent?: SentRequest): void {
  const { params } = ctx;
  const request = ctx.beginRequest();
  // Requests sent by hand come from one client, so they share its session, cache and rate limit.
  const nth =
    params.clients > 1 && !sent ? ctx.zipf('clients', zipfTable(params.clients, params.clientSkew)) : 0;
  const client = params.firstClient + nth;
  const { key: nthKey, again } = sent ? peekKey(ctx, state.keys, sent.key) : takeKey(ctx, state.keys);
  const writes = sent?.operation
    ? sent.operation === 'write'
    : params.writeRatio > 0 && ctx.uniform('writes') < params.writeRatio;
  const key = params.firstKey + (writes && !sent ? keyToWrite(ctx, state.keys, nthKey) : nthKey);
  const body: RequestBody = {
    client,
    key,
    op: writes ? 'write' : 'read',
    value: request,
    ...useCredit(state),
  };
  if (sent?.server) body.server = sent.server;
  if (params.route !== '') body.route = params.route;
  if (params.operation !== '') body.operation = params.operation;
  if (params.priority !== 'normal') body.priority = params.priority;
  if (params.keysAtOnce > 1) body.count = params.keysAtOnce;
  if (knowsAhead(ctx)) body.again = again;
  ctx.gauge('inFlight', ++state.inFlight);
  ctx.call(targetOf(ctx, state), body.op === 'write' ? 'write' : 'read', body, {
    policies: hasPolicies(params) ? 'request' : '',
    request,
    sizes: state.sizes,
    data: { request, user, key, atLeast: versionsOf(ctx.observer, state.stores.read, key).at(-1) ?? 0 },
  });
  showBudget(ctx);
}

function send(ctx: SourceContext, state: SourceState, sent: SentRequest): null {
  // A write at one replica and a read at another are about the same key.
  ask(ctx, state, -1, sent.server ? { key: ctx.params.firstKey, ...sent } : sent);
  return null;
}

/** The node for the next request; a random one of several. In a call to their group, the kernel chooses. */
function targetOf(ctx: SourceContext, { targets }: SourceState): string {
  if (ctx.params.triesOthers) return ctx.params.to;
  const asked = living(ctx, targets);
  return asked[asked.length > 1 ? ctx.below('target', asked.length) : 0];
}

function onOutcome(ctx: SourceContext, state: SourceState, end: Ended<ClientMessages>): void {
  const { user, key } = end.data as Pending;
  // The keys of a scan lie beyond the usual ones.
  ctx.endRequest(
    end.status,
    end.startedAtUs,
    key >= ctx.params.firstKey + ctx.params.keys,
    end.type === 'write',
  );
  ctx.gauge('inFlight', --state.inFlight);
  if (isGood(end.status)) ctx.observe('responseTimeMs', (ctx.nowUs - end.startedAtUs) / US_PER_MS);
  if (end.attempts > 1 || (!isGood(end.status) && end.status !== 'rejected'))
    renewSubscription(ctx, state, end.startedAtUs);
  if (end.attempts > 1) ctx.count('retries', end.attempts - 1);
  showBudget(ctx);
  // An operation may answer with the row of any store, so its versions cannot be compared.
  if (isAnswered(end))
    judgeAnswer(ctx, state, end, ctx.params.operation === '' ? end.answer.version : undefined);
  if (user >= 0) think(ctx, state, user);
}

/**
 * Counts a read as stale when its version is older than one that was acknowledged to any writer of its store before the
 * read began. An answer without a version cannot be judged.
 */
function judgeAnswer(
  ctx: SourceContext,
  state: SourceState,
  { type, startedAtUs, data }: Ended<ClientMessages>,
  version: number | undefined,
): void {
  const { request, key, atLeast } = data as Pending;
  if (type === 'write') {
    ctx.count('writesAcknowledged');
    if (version !== undefined) noteAcknowledged(ctx.observer, state.stores.write, key, version);
    return;
  }
  ctx.count('reads');
  if (version === undefined) return;
  if (ctx.params.keys > 1 && (version > 0 || atLeast > 0))
    ctx.explain?.(
      request,
      'response',
      `{${ctx.id}} gets key ${key} as it was ${version > 0 ? `written ${lasting(Math.max(0, ctx.nowUs - version))} ago` : 'before its first write'}.`,
    );
  if (version >= atLeast) return;
  ctx.count('staleReads');
  // A version is the time at which the write took effect.
  const next = versionsOf(ctx.observer, state.stores.read, key).find((one) => one > version) ?? startedAtUs;
  ctx.observe('staleForMs', (startedAtUs - next) / US_PER_MS);
}

/** The rate has changed. The rest of the current gap is scaled, so that Poisson arrivals stay Poisson. */
function onParams(ctx: SourceContext, state: SourceState): void {
  onMembers(ctx, state);
  updateSubscription(ctx, state);
  if (ctx.params.mode === 'closed') {
    callUsers(ctx, state);
    return;
  }
  const rate = currentRate(ctx);
  if (rate === state.rate) return;
  if (state.rate === 0 || rate === 0) {
    ctx.cancelTimer(state.arrival);
    state.nextUs = ctx.nowUs;
    drawArrival(ctx, state);
    state.arrival = state.nextUs < Infinity ? ctx.setTimer('arrival', dueInUs(ctx, state)) : NO_EVENT;
    return;
  }
  state.nextUs = ctx.nowUs + ((state.nextUs - ctx.nowUs) * state.rate) / rate;
  state.rate = rate;
  ctx.moveTimer(state.arrival, dueInUs(ctx, state));
}

function onMembers(ctx: SourceContext, state: SourceState): void {
  state.targets = [...askable(ctx, ctx.params.to)];
  state.stores = storesOf(ctx);
  state.sizes = sizesOf(ctx);
}

export const kind = defineNode({
  kind: TRAFFIC_SOURCE,
  title: 'Clients',
  policies: callingPolicies,
  isSource: true,
  data: READS_AND_WRITES,
  params: sourceParams,
  metrics: {
    inFlight: gauge('requests', 'requests in flight', 'less', 'memory'),
    notSent: withHarm(
      counter('requests', 'requests not produced because all senders were blocked or had no credit', 'less'),
      {
        to: 'users',
        one: 'request was held back by waiting clients',
        many: 'requests were held back by waiting clients',
      },
    ),
    retries: withHarm(counter('attempts', 'retries, counted when their request ends', 'less'), {
      to: 'capacity',
      one: 'retry was sent (not counting pending requests)',
      many: 'retries were sent (not counting pending requests)',
    }),
    retryTokens: gauge('tokens', 'tokens in the retry budget', 'neither', 'memory'),
    responseTimeMs: histogram('ms', 'latency of the successful requests of these clients', 'less'),
  },
  runMetrics: {
    reads: counter('reads', 'reads that returned data'),
    staleReads: withHarm(
      counter(
        'reads',
        'reads that returned data older than a write acknowledged before the read started',
        'less',
      ),
      { to: 'users', one: 'read was stale', many: 'reads were stale' },
    ),
    staleForMs: histogram('ms', 'how long the data of a stale read had been out of date', 'less'),
    writesAcknowledged: counter('writes', 'writes acknowledged to a client', 'more'),
  },
  groups: callingGroups,
  traits: [skippingDead],
  calls: {
    request: (params) => [...within(params.timeoutMs, params.timeoutCancels), ...callingUses(params)],
  },
  state: createState,
  onStart,
  timers: { arrival: arrive, think: endThinking },
  onMessage: (_ctx, state, message) => {
    if (message.type === 'demand') onDemand(state, message.body);
  },
  onOutcome,
  onParams,
  onMembers,
  actions: { request: requestAction(send, sourceChoices) },
  noteMeaning: ({ type }) => (type === 'ready' || type === 'unsubscribe' ? 'beat' : 'refusal'),
  unaffectedBy: { skew: 'compares no clocks', slow: 'does no processing of its own' },
  roots: ['arrival', 'think'],
});
