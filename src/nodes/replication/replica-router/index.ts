/**
 * The read/write splitting of an application: writes go to the primary, reads to replicas. Each response names the
 * primary. A read is retried on any failure, a write only when it was rejected.
 */
import {
  counter,
  defineNode,
  gauge,
  isAnswered,
  isGood,
  isUnanswered,
  US_PER_MS,
  withHarm,
} from '../../../kernel/index';
import type { Context, Status } from '../../../kernel/index';
import { isTooLate } from '../../../patterns/retrying/index';
import { living } from '../../toolkit/routing';
import { skippingDead } from '../../toolkit/traits/skipping-dead';
import { cancelPassed, forgetPassed, notePassed, passingOn, type Passed } from '../../toolkit/passing-on';
import type { DatabaseEnd, Lead, ReadBody, ReplicaAnswer, RoutedRequest, RouterMessages } from '../messages';
import { replicaRouterParams } from './params';

export type RouterContext = Context<typeof replicaRouterParams, RouterMessages>;

/** The last write of a client: a token that a replica can be asked for. */
type Written = {
  version: number;
  atUs: number;
};

export type ReplicaRouterState = {
  lead: { term: number; primary: string };
  /** By client: its last write. */
  written: Map<number, Written>;
  /** By client and key: the version of the client’s own last write. */
  own: Map<number, Map<number, number>>;
  /** By database that did not answer: the time until which the router avoids it. */
  avoided: Map<string, number>;
  /** By avoided replica: when it was last asked whether it is back. */
  checkedAtUs: Map<string, number>;
  open: number;
  passed: Passed;
  isAsking: boolean;
  note: string;
};

/** The data of a call to a database. */
type Sent = {
  readonly message: RoutedRequest;
  readonly tries: number;
  readonly client: number;
  readonly key: number;
  /** The version of the client's own last write at the time of the request. */
  readonly own: number;
};

const DATABASE = 'database';
/** The largest number of databases that are asked for one request. */
const TRIES = 3;
/** The data of a question to an avoided replica, and the least time between two. */
const CHECK = 'check';
const CHECK_EVERY_US = 500 * US_PER_MS;

function createState(ctx: RouterContext): ReplicaRouterState {
  return {
    lead: { term: 0, primary: ctx.places(ctx.params.replicas)[0] },
    written: new Map(),
    own: new Map(),
    avoided: new Map(),
    checkedAtUs: new Map(),
    open: 0,
    passed: new Map(),
    isAsking: false,
    note: '',
  };
}

function onMessage(ctx: RouterContext, state: ReplicaRouterState, message: RoutedRequest): void {
  if (message.role === 'note') return;
  const { client = 0, key = 0 } = message.body ?? {};
  ctx.gauge('inFlight', ++state.open);
  const own = state.own.get(client)?.get(key) ?? 0;
  pass(ctx, state, { message, tries: 0, client, key, own });
}

/** Sends a request to a database that fits it. */
function pass(ctx: RouterContext, state: ReplicaRouterState, sent: Sent): void {
  const { message, tries, client, key, own } = sent;
  const reads = message.type === 'read';
  const to = message.body?.server ?? (reads ? readerFor(ctx, state, sent) : state.lead.primary);
  if (to === '' || !ctx.places(ctx.params.replicas).includes(to)) {
    state.note = 'No primary known';
    ctx.explain?.(
      message.request,
      'no primary',
      `{${ctx.id}} knows no primary, so it rejects the ${message.type}.`,
    );
    findPrimary(ctx, state);
    end(ctx, state, message, 'rejected', null);
    return;
  }
  ctx.explain?.(
    message.request,
    `to ${to}`,
    `{${ctx.id}} sends the ${message.type} to {${to}}${describeChoice(ctx, state, sent, to)}.`,
  );
  const { value = 0 } = message.body ?? {};
  const data: Sent = { message, tries: tries + 1, client, key, own };
  const options = { policies: DATABASE, serving: message, data };
  // Each request that is no read goes to the primary with its own type. The primary refuses unknown types.
  const call = reads
    ? ctx.call(to, 'read', bodyOf(ctx, state, sent, to), options)
    : ctx.call(to, message.type as 'write', { key, value }, options);
  notePassed(ctx, state.passed, message, call);
}

function isPinned(
  { params, nowUs }: RouterContext,
  { written }: ReplicaRouterState,
  client: number,
): boolean {
  return (
    params.ownWrites === 'pinned' &&
    nowUs - (written.get(client)?.atUs ?? -Infinity) < params.pinMs * US_PER_MS
  );
}

/** Why a request goes to this database, as the end of a sentence. */
function describeChoice(
  ctx: RouterContext,
  state: ReplicaRouterState,
  { message, tries, client }: Sent,
  to: string,
): string {
  const { readsFrom } = ctx.params;
  if (message.body?.server) return ', as you chose';
  if (tries > 0) return ', because the last attempt failed';
  if (message.type !== 'read') return ': writes go to the primary';
  if (to !== state.lead.primary) return ', a replica picked at random';
  if (isPinned(ctx, state, client)) return ': after a write, this client is pinned to the primary';
  if (readsFrom === 'primary' || readsFrom === 'primaryFirst') return ': reads go to the primary';
  return readsFrom === 'any'
    ? ': any database may serve reads'
    : ', the primary, because no replica is available';
}

/** The database for a read: the primary when the options demand it, otherwise any database that answers. */
function readerFor(ctx: RouterContext, state: ReplicaRouterState, { client, tries }: Sent): string {
  const { readsFrom, replicas } = ctx.params;
  const { primary } = state.lead;
  if (readsFrom === 'primary') return primary;
  // After the first try: the replica has refused because it was too far behind. The primary never is.
  const wantsPrimary = readsFrom === 'primaryFirst' || isPinned(ctx, state, client) || tries > 0;
  if (primary !== '' && tries < TRIES - 1 && wantsPrimary && !ctx.skips(primary)) return primary;
  const answers = (id: string): boolean => !ctx.skips(id) && (state.avoided.get(id) ?? 0) <= ctx.nowUs;
  const all = ctx.members(replicas).filter((id) => readsFrom === 'any' || id !== primary);
  const good = all.filter(answers);
  if (good.length === 0 && primary !== '' && answers(primary)) {
    for (const id of all) checkOn(ctx, state, id);
    return primary;
  }
  const from = good.length > 0 ? good : all.length > 0 ? all : [primary];
  return from[from.length > 1 ? ctx.below('readers', from.length) : 0];
}

/** While the primary answers all reads, a question and no read finds out whether a replica is back. */
function checkOn(ctx: RouterContext, state: ReplicaRouterState, id: string): void {
  if (ctx.skips(id) || (state.checkedAtUs.get(id) ?? -Infinity) > ctx.nowUs - CHECK_EVERY_US) return;
  state.checkedAtUs.set(id, ctx.nowUs);
  ctx.call(id, 'who', null, { policies: DATABASE, control: true, data: CHECK });
}

/** A caller with a short timeout cancels before the router's own timeout can tell of a dead database. */
const wasSilent = (callEnd: DatabaseEnd): boolean => isUnanswered(callEnd) || callEnd.status === 'cancelled';

function isUnwanted(
  { params, nowUs }: RouterContext,
  { deadlineUs }: RoutedRequest,
  status: Status,
): boolean {
  return (
    status === 'cancelled' || (params.dropsLate && (status === 'dropped' || isTooLate(deadlineUs, nowUs, 0)))
  );
}

function noteLife(ctx: RouterContext, { avoided }: ReplicaRouterState, callEnd: DatabaseEnd): void {
  if (isGood(callEnd.status)) avoided.delete(callEnd.to);
  else if (wasSilent(callEnd)) avoided.set(callEnd.to, ctx.nowUs + ctx.params.avoidMs * US_PER_MS);
}

function bodyOf(ctx: RouterContext, state: ReplicaRouterState, { key, client }: Sent, to: string): ReadBody {
  const atLeast = state.written.get(client)?.version;
  const asksForToken = ctx.params.ownWrites === 'token' && atLeast !== undefined && to !== state.lead.primary;
  return asksForToken ? { key, atLeast } : { key };
}

function onOutcome(ctx: RouterContext, state: ReplicaRouterState, callEnd: DatabaseEnd): void {
  const { status, to, type } = callEnd;
  if (callEnd.answer !== null) hear(state, callEnd.answer);
  if (callEnd.type === 'who') {
    if (callEnd.data === CHECK) noteLife(ctx, state, callEnd);
    else state.isAsking = false;
    return;
  }
  noteLife(ctx, state, callEnd);
  const sent = callEnd.data as Sent;
  const { message, tries } = sent;
  if (isGood(status)) {
    const answer = isAnswered(callEnd) ? callEnd.answer : null;
    if (answer !== null) note(ctx, state, sent, answer);
    end(ctx, state, message, status, answer);
    return;
  }
  if (isUnwanted(ctx, message, status)) {
    if (to === state.lead.primary) findPrimary(ctx, state);
    end(ctx, state, message, status, null);
    return;
  }
  // No replica is asked for such a read, so none would name the next primary.
  if (ctx.params.readsFrom === 'primary' && isUnanswered(callEnd)) findPrimary(ctx, state);
  const mayRepeat = type === 'read' || (status === 'rejected' && state.lead.primary !== to);
  if (mayRepeat && !message.body?.server && tries < TRIES && state.lead.primary !== '') {
    ctx.count('askedAgain');
    pass(ctx, state, sent);
    return;
  }
  state.note = `${to}: ${type} ${status === 'timedOut' ? 'timed out' : 'rejected'}`;
  if (type === 'write') findPrimary(ctx, state);
  end(ctx, state, message, status, null);
}

/** Keeps the primary of the newest term. */
function hear(state: ReplicaRouterState, { term, primary }: Lead): void {
  if (term > state.lead.term || (term === state.lead.term && primary !== '')) {
    state.lead.term = term;
    state.lead.primary = primary;
  }
}

/** Asks any database for the primary. */
function findPrimary(ctx: RouterContext, state: ReplicaRouterState): void {
  const others = ctx.members(ctx.params.replicas).filter((id) => id !== state.lead.primary);
  if (state.isAsking || others.length === 0) return;
  state.isAsking = true;
  const asked = living(ctx, others);
  ctx.call(asked[ctx.below('others', asked.length)], 'who', null, { policies: DATABASE, control: true });
}

/** Remembers the last write of a client, and counts the client's reads that miss it. */
function note(
  ctx: RouterContext,
  state: ReplicaRouterState,
  { message, client, key, own }: Sent,
  { version }: ReplicaAnswer,
): void {
  if (message.type === 'write') {
    const last = state.written.get(client);
    if (version > (last?.version ?? 0)) state.written.set(client, { version, atUs: ctx.nowUs });
    const versions = state.own.get(client) ?? new Map<number, number>();
    state.own.set(client, versions.set(key, version));
    return;
  }
  if (own === 0) return;
  ctx.count('ownReads');
  if (version < own) ctx.count('ownWritesMissed');
}

function end(
  ctx: RouterContext,
  state: ReplicaRouterState,
  message: RoutedRequest,
  status: Status,
  answer: ReplicaAnswer | null,
): void {
  ctx.gauge('inFlight', --state.open);
  forgetPassed(state.passed, message);
  if (status === 'cancelled') ctx.abandon(message, status);
  else ctx.reply(message, status, answer);
}

export const kind = defineNode({
  kind: 'replica-router',
  title: 'Application server',
  takes: 'data',
  data: { replicas: ({ replicas }) => replicas },
  params: replicaRouterParams,
  metrics: {
    inFlight: gauge('requests', 'requests that wait for a database', 'less', 'memory'),
    askedAgain: counter(
      'requests',
      'requests sent to another database because the first one rejected them or timed out',
      'less',
    ),
    ownReads: counter('reads', 'reads of a key that the same client wrote before'),
    ownWritesMissed: withHarm(
      counter('reads', 'reads of a key that missed an earlier write of the same client', 'less'),
      {
        to: 'users',
        one: 'read missed the user’s own write',
        many: 'reads missed the user’s own write',
        because: 'the replica that responded did not have it',
      },
    ),
  },
  traits: [passingOn(DATABASE, 'timeoutMs'), skippingDead],
  state: createState,
  onMessage,
  onCancel: cancelPassed,
  onOutcome,
  unaffectedBy: { skew: 'compares no clocks', slow: 'does no processing of its own' },
});
