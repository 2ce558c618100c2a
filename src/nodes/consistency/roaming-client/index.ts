/**
 * Clients whose sessions move between replicas. The node records the responses of all sessions, and checks them against
 * every consistency guarantee.
 */
import { counter, defineNode, isAnswered, isGood, US_PER_MS, withHarm } from '../../../kernel/index';
import type { CallEnd, Context, Ended, SentRequest, Timer } from '../../../kernel/index';
import {
  createToken,
  forgetOthers,
  isSessionModel,
  needsPrimary,
  requiredWrites,
  promises,
  sendsToken,
  updateToken,
  type Token,
} from '../../../patterns/consistency/index';
import { closeOperation, createClientHistory } from '../../toolkit/client-history';
import type { ClientOperation } from '../../toolkit/client-history';
import {
  beginOperation,
  byHand,
  clientSessions,
  endBadly,
  keyNamed,
  sessionRequestAction,
  think,
  thoseWhoAnswer,
} from '../../toolkit/client-sessions';
import { READS_AND_WRITES } from '../../toolkit/reads-and-writes';
import { keyChoices, serverChoices } from '../../toolkit/request-action';
import { askable } from '../../toolkit/routing';
import { timeout } from '../../toolkit/traits/timeout';
import type { ReplicaAnswer, ReplicaAsk, RoamingMessages } from '../messages';
import { ROAMING_CLIENT } from '../kinds';
import { describeValue } from '../values';
import { roamingClientParams } from './params';
import { createFindings, noteTold } from './told';
import type { RoamingClientState } from './state';

export type ClientContext = Context<typeof roamingClientParams, RoamingMessages>;

/** The data that the kernel returns at the end of a call. */
type Pending = {
  readonly place: number;
  readonly serial: number;
};

function createClient(_ctx: ClientContext, durable: RoamingClientState['durable']): RoamingClientState {
  return {
    durable,
    sessions: [],
    heldBack: [],
    tokens: new Map(),
    replicas: new Map(),
    displaced: new Map(),
    avoided: new Map(),
  };
}

const ASK = 'ask';

function beginNext(ctx: ClientContext, state: RoamingClientState, place: number): void {
  begin(ctx, state, place, ctx.uniform('kinds') < ctx.params.writeRatio ? 'write' : 'read');
}

/** A session starts an operation, on this key or on a random one. */
function begin(
  ctx: ClientContext,
  state: RoamingClientState,
  place: number,
  kind: 'read' | 'write',
  sent?: SentRequest,
): void {
  const request = ctx.beginRequest();
  const key = sent?.key ?? (ctx.params.keys > 1 ? ctx.below('keys', ctx.params.keys) : 0);
  const operation: ClientOperation =
    kind === 'read' ? { $shared: true, kind, key } : { $shared: true, kind, key, value: request };
  beginOperation(ctx, state, place, request, operation);
  const data: Pending = { place, serial: state.sessions[place].serial };
  const replica = replicaFor(ctx, state, place, kind, sent?.server);
  const reason = ctx.explain && describeRoute(ctx, kind, replica, sent?.server);
  if (reason) ctx.explain(request, kind, reason);
  ctx.call(replica, kind, askOf(ctx, state, place, operation), {
    policies: ASK,
    request,
    data,
  });
}

function describeRoute(
  { params }: ClientContext,
  kind: 'read' | 'write',
  replica: string,
  chosen = replica,
): string {
  const instead = chosen === replica ? '' : `, not to {${chosen}}`;
  if (needsPrimary(params.model, params.means, kind))
    return `In this model a ${kind} goes to the primary${instead}.`;
  if (isSticky(params)) return `A sticky session always goes to the same replica${instead}.`;
  return sendsToken(params.model, params.means) ? 'It carries the session’s token.' : '';
}

function isSticky({ means, model }: ClientContext['params']): boolean {
  return means === 'sticky' && isSessionModel(model);
}

/** @param chosen the user's choice, which counts unless the model is enforced by routing */
function replicaFor(
  ctx: ClientContext,
  state: RoamingClientState,
  place: number,
  kind: 'read' | 'write',
  chosen?: string,
): string {
  const { replicas, avoided } = state;
  const all = askable(ctx, ctx.params.to);
  if (needsPrimary(ctx.params.model, ctx.params.means, kind)) return all[0];
  const choice = thoseWhoAnswer(avoided, all, ctx.nowUs);
  const last = replicas.get(place);
  const isThere = last !== undefined && choice.includes(last);
  if (isThere && (isSticky(ctx.params) || (!chosen && ctx.uniform('moves') >= ctx.params.moveRatio)))
    return last;
  if (last !== undefined && !isThere) displace(ctx, state, place, last);
  const others = choice.filter((id) => id !== last);
  const from = others.length > 0 ? others : choice;
  const next = chosen ?? from[ctx.below('replicas', from.length)];
  replicas.set(place, next);
  return next;
}

/** A session that does not roam would otherwise stay for ever where it has failed over to, however far that is. */
function displace(ctx: ClientContext, { displaced }: RoamingClientState, place: number, from: string): void {
  const { moveRatio, avoidMs } = ctx.params;
  if (
    moveRatio > 0 ||
    isSticky(ctx.params) ||
    [...displaced.values()].some((places) => places.includes(place))
  )
    return;
  if (!displaced.has(from)) ctx.setTimer('probe', avoidMs * US_PER_MS, from);
  displaced.set(from, [...(displaced.get(from) ?? []), place]);
}

function probe(ctx: ClientContext, { displaced }: RoamingClientState, { data }: Timer): void {
  const replica = data as string;
  if (ctx.params.avoidMs > 0 && askable(ctx, ctx.params.to).includes(replica))
    ctx.call(replica, 'probe', null, { policies: ASK, control: true });
  else displaced.delete(replica);
}

function onProbed(ctx: ClientContext, { displaced, replicas }: RoamingClientState, end: CallEnd): void {
  if (!isGood(end.status)) {
    ctx.setTimer('probe', ctx.params.avoidMs * US_PER_MS, end.to);
    return;
  }
  if (!isSticky(ctx.params)) for (const place of displaced.get(end.to) ?? []) replicas.set(place, end.to);
  displaced.delete(end.to);
}

function askOf(
  { params }: ClientContext,
  { tokens }: RoamingClientState,
  place: number,
  operation: ClientOperation,
): ReplicaAsk {
  const { key, kind } = operation;
  const token = tokenOf(tokens, place);
  if (params.remembersOneKey) forgetOthers(token, key);
  const carries = sendsToken(params.model, params.means);
  const needs = carries ? requiredWrites(params.model, token, kind === 'read' ? 'read' : 'write') : {};
  if (kind !== 'read') return { key, needs, value: operation.value };
  return params.model === 'bounded' ? { key, needs, withinUs: params.boundMs * US_PER_MS } : { key, needs };
}

function tokenOf(tokens: Map<number, Token>, place: number): Token {
  let token = tokens.get(place);
  if (token === undefined) tokens.set(place, (token = createToken()));
  return token;
}

function onOutcome(ctx: ClientContext, state: RoamingClientState, end: Ended<RoamingMessages>): void {
  if (end.type === 'probe') {
    onProbed(ctx, state, end);
    return;
  }
  const { place, serial } = end.data as Pending;
  const open = state.durable.open[place];
  if (open === null || state.sessions[place].serial !== serial) return;
  if (isAnswered(end)) noteAnswer(ctx, state, place, end.answer, end.to);
  else endBadly(ctx, state, place, end);
  ctx.endRequest(end.status, open.invokedUs, false, open.operation.kind !== 'read');
  think(ctx, state, place);
}

function noteAnswer(
  ctx: ClientContext,
  state: RoamingClientState,
  place: number,
  { value, place: order, had }: ReplicaAnswer,
  replica: string,
): void {
  const open = closeOperation(state.durable, place, { ok: true, value }, ctx.nowUs);
  if (open === null) return;
  const { session, operation, invokedUs: askedUs, request } = open;
  const kind = operation.kind === 'read' ? 'read' : 'write';
  const { key } = operation;
  if (order !== null) updateToken(tokenOf(state.tokens, place), kind, order.site, order.stamp);
  const told = { session, kind, key, value, place: order, askedUs, had, request, replica } as const;
  const broken = noteTold(state.durable.findings, { ...told, toldUs: ctx.nowUs }, ctx.params.boundMs);
  ctx.explain?.(
    request,
    'response',
    `{${ctx.id}} ${kind === 'read' ? 'reads' : 'has written'} ${describeValue(ctx.observer, key, value)}${broken.includes('readYourWrites') ? ', and misses its own write' : ''}.`,
  );
  ctx.count('answered');
  if (kind === 'read') ctx.count('reads');
  for (const guarantee of broken) ctx.count(guarantee);
  if (broken.some((guarantee) => promises(ctx.params.model, guarantee))) {
    ctx.count('brokenPromises');
    ctx.stateChanged();
  }
}

function asks(kind: 'read' | 'write') {
  return (ctx: ClientContext, state: RoamingClientState, place: number, arg: string): void => {
    begin(ctx, state, place, kind, { key: keyNamed(arg, ctx.params.keys) });
  };
}

export const kind = defineNode({
  kind: ROAMING_CLIENT,
  title: 'Roaming clients',
  data: READS_AND_WRITES,
  params: roamingClientParams,
  metrics: {
    answered: counter('operations', 'successful operations', 'more'),
    reads: counter('reads', 'successful reads', 'more'),
    failed: counter('operations', 'operations that had no effect', 'less'),
    unknown: counter('operations', 'writes whose result is unknown', 'less'),
    readYourWrites: withHarm(
      counter('operations', 'reads that missed an earlier write of the same session', 'less'),
      { to: 'users', one: 'read missed the user’s own write', many: 'reads missed the user’s own write' },
    ),
    monotonicReads: withHarm(
      counter(
        'operations',
        'reads that returned an older value than an earlier read of the same session',
        'less',
      ),
      {
        to: 'users',
        one: 'read returned an older value than the read before',
        many: 'reads returned an older value than the read before',
      },
    ),
    monotonicWrites: withHarm(
      counter('operations', 'operations that found writes of one session out of order', 'less'),
      {
        to: 'users',
        one: 'operation saw a user’s writes out of order',
        many: 'operations saw a user’s writes out of order',
      },
    ),
    writesFollowReads: withHarm(
      counter('operations', 'operations that found a reply without its question', 'less'),
      {
        to: 'users',
        one: 'operation saw a reply without its question',
        many: 'operations saw a reply without its question',
      },
    ),
    oneOrder: withHarm(
      counter('operations', 'operations that contradict a single order of all operations', 'less'),
      {
        to: 'users',
        one: 'operation saw writes in another order than others did',
        many: 'operations saw writes in another order than others did',
        rank: 1,
      },
    ),
    withinBound: counter('reads', 'reads whose value was stale for longer than the bound', 'less'),
    newest: withHarm(
      counter('operations', 'operations that missed a value that was known before they started', 'less'),
      { to: 'users', one: 'operation saw stale data', many: 'operations saw stale data', rank: 1 },
    ),
    brokenPromises: counter('operations', 'operations that violate the model', 'less'),
  },
  traits: [timeout(ASK, 'timeoutMs'), clientSessions(beginNext)],
  disk: () => ({ ...createClientHistory(), findings: createFindings() }),
  state: createClient,
  expects: { answers: { read: 'had', write: 'had' } },
  timers: { probe },
  onOutcome,
  actions: {
    request: sessionRequestAction(
      (ctx: ClientContext, state: RoamingClientState, place, sent) => {
        begin(ctx, state, place, sent.operation === 'write' ? 'write' : 'read', { key: 0, ...sent });
      },
      ({ keys, to }, model) => ({
        operations: ['read', 'write'],
        keys: keyChoices(keys),
        servers: serverChoices(model, to),
      }),
    ),
    write: byHand(asks('write'), 'Write', 'Writes a key once.'),
    read: byHand(asks('read'), 'Read', 'Reads a key once.'),
  },
  unaffectedBy: { skew: 'compares no clocks', slow: 'does no processing of its own' },
});
