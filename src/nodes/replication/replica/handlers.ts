/** What a replica does at each event. A region does the same with its database. */
import { US_PER_MS } from '../../../kernel/index';
import { underOverload } from '../../toolkit/dropping';
import type { Handlers, NoteMeaning, Received, Timer, Work } from '../../../kernel/index';
import { createProgress } from '../../../patterns/replication/index';
import { STORING } from '../../wording/step-words';
import { spanCalled, workerPool } from '../../toolkit/traits/worker-pool';
import type { ClientRequest, ReplicationMessages, WitnessRequest } from '../messages';
import { APPLYING, hearOfCopy, noteApplied, noteFlushed, takeRecords } from './copying';
import { endLease, extendLease, lead, obeyWitness, openWhenReady, renew, WARMING_UP } from './leading';
import { answerRead, giveUpWaiting, refuse, settle, takesWrites, takeWrite } from './serving';
import {
  createState,
  emptyDisk,
  othersOf,
  type ReplicaContext,
  type ReplicaDisk,
  type ReplicaState,
} from './state';
import { shipAll, shipEveryUs } from './shipping';
import { promiseUs, vouch } from './vouching';

/** The lease that the first primary has before it has asked for one; no witness lets another lead so early. */
const FIRST_LEASE_US = 500 * US_PER_MS;

/** A replica that joins later, or starts again without its disk, begins with an empty log. */
export function firstDisk(ctx: ReplicaContext): ReplicaDisk {
  return { ...emptyDisk(), primary: ctx.nowUs === 0 ? ctx.places(ctx.params.group)[0] : '' };
}

/** After a crash, a former primary asks the witness whether it is still the primary. */
export function stateAtStart(ctx: ReplicaContext, durable: ReplicaDisk, isRestart: boolean): ReplicaState {
  if (durable.primary !== ctx.id) return createState(ctx, durable, 'replica');
  return createState(ctx, durable, isRestart && ctx.params.witness !== '' ? 'fenced' : 'primary');
}

export function onStart(ctx: ReplicaContext, state: ReplicaState): void {
  if (state.role === 'primary' && ctx.params.witness !== '')
    extendLease(ctx, state, ctx.clockUs() + FIRST_LEASE_US);
  // It may have vouched for a primary just before it crashed.
  if (ctx.params.outlivesWitness && ctx.nowUs > 0) state.boundUntilUs = ctx.clockUs() + promiseUs(ctx);
  if (state.role !== 'replica') lead(ctx, state);
  renew(ctx, state);
  ctx.setTimer('renew', ctx.params.renewEveryMs * US_PER_MS);
  ctx.setTimer('ship', shipEveryUs(ctx));
}

export function witnessTimeoutMs({ renewEveryMs }: { renewEveryMs: number }): number {
  return 2 * renewEveryMs + 200;
}

export function onMessage(
  ctx: ReplicaContext,
  state: ReplicaState,
  message: Received<ReplicationMessages>,
): void {
  if (message.role === 'note') {
    if (message.type === 'records') takeRecords(ctx, state, message);
    else if (message.type === 'received' || message.type === 'missing' || message.type === 'outdated')
      hearOfCopy(ctx, state, message);
  } else if (message.type === 'who') refuse(ctx, state, message, 'completed');
  else if (message.type === 'vouch' && message.role === 'control') vouch(ctx, state, message);
  else if (isFromWitness(message)) obeyWitness(ctx, state, message);
  else if (message.type === 'read' || (message.type === 'write' && takesWrites(ctx, state))) {
    if (!pool.offer(ctx, state, message)) refuse(ctx, state, message);
  } else refuse(ctx, state, message);
}

export function isFromWitness(message: Received<ReplicationMessages>): message is WitnessRequest {
  const { role, type } = message;
  const isKnown = type === 'position' || type === 'promote' || type === 'handOver' || type === 'stop';
  return isKnown && role === 'control';
}

function answer(ctx: ReplicaContext, state: ReplicaState, request: ClientRequest): void {
  if (request.type === 'read') answerRead(ctx, state, request);
  else takeWrite(ctx, state, request);
}

export const pool = workerPool([], answer, {
  work: ['read', 'write'],
  spans: spanCalled(),
  ...underOverload,
});

export const works: Handlers<ReplicaContext, ReplicaState, Work> = {
  [APPLYING]: noteApplied,
  [WARMING_UP]: (ctx, state, { data }) => {
    if (state.durable.term !== data) return;
    state.warmingUp = false;
    openWhenReady(ctx, state);
  },
};

export const timers: Handlers<ReplicaContext, ReplicaState, Timer> = {
  lease: endLease,
  flush: noteFlushed,
  renew: (ctx, state, timer) => {
    renew(ctx, state);
    ctx.repeatTimer(timer, ctx.params.renewEveryMs * US_PER_MS);
  },
  ship: (ctx, state, timer) => {
    shipAll(ctx, state);
    giveUpWaiting(ctx, state);
    ctx.repeatTimer(timer, shipEveryUs(ctx));
  },
};

/** A primary sends its log to all present members. */
export function onMembers(ctx: ReplicaContext, state: ReplicaState): void {
  if (state.followers.size === 0 && state.role !== 'primary') return;
  const others = othersOf(ctx);
  for (const id of state.followers.keys()) if (!others.includes(id)) state.followers.delete(id);
  for (const id of others)
    if (!state.followers.has(id)) state.followers.set(id, createProgress(state.durable.store));
  settle(ctx, state);
}

export function noteMeaning({ type, body }: Received<ReplicationMessages>): NoteMeaning {
  if (type === 'records') return body.entries.length > 0 ? 'news' : 'beat';
  return type === 'received' ? 'answer' : 'refusal';
}

/** The timers and the work of a replica in words, for `steps.events` of a kind. */
export const REPLICA_EVENTS = {
  ...STORING,
  lease: 'the lease of {me} expires',
  renew: 'it is time for {me} to renew its lease, if it is the primary',
  ship: 'it is time for {me} to ship its log, if it is the primary',
  flush: '{me} has written entries of the primary to its disk',
  apply: '{me} has applied a write of the primary',
  warmUp: '{me} has warmed up',
};
