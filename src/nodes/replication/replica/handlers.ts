/** What a replica does at each event. A region does the same with its database. */
import { US_PER_MS } from '../../../kernel/index';
import type { NoteMeaning, Plain, Received, Timer, Work } from '../../../kernel/index';
import { createProgress } from '../../../patterns/replication/index';
import { timeUs } from '../../serving/distribution-params';
import { STORING } from '../../serving/step-words';
import { admit, release, resizeStation, takeWaiting, type Job } from '../../serving/station';
import type { ReplicationMessages, WitnessRequest } from '../messages';
import { APPLYING, hearOfCopy, noteApplied, shipAll, shipEveryUs, takeRecords } from './copying';
import {
  endLease,
  extendLease,
  lead,
  obeyWitness,
  openWhenReady,
  renew,
  WARMING_UP,
  WITNESS,
} from './leading';
import { answerRead, giveUpWaiting, refuse, settle, takesWrites, takeWrite } from './serving';
import {
  createState,
  emptyDisk,
  othersOf,
  type ReplicaContext,
  type ReplicaDisk,
  type ReplicaState,
} from './state';

/** The lease that the first primary has before it has asked for one; no witness lets another lead so early. */
const FIRST_LEASE_US = 500 * US_PER_MS;

export function boot(ctx: ReplicaContext): ReplicaState {
  // A replica that joins later, or starts again without its disk, begins with an empty log.
  const [first] = ctx.places(ctx.params.group);
  const isFirst = ctx.nowUs === 0 && first === ctx.id;
  const durable: ReplicaDisk = { ...emptyDisk(), primary: ctx.nowUs === 0 ? first : '' };
  const state = createState(ctx, durable, isFirst ? 'primary' : 'replica');
  if (isFirst && ctx.params.witness !== '') extendLease(ctx, state, ctx.clockUs() + FIRST_LEASE_US);
  return start(ctx, state);
}

/** After a crash, a former primary asks the witness whether it is still the primary. */
export function restart(ctx: ReplicaContext, kept: Plain): ReplicaState {
  const durable = kept as ReplicaDisk;
  const wasPrimary = durable.primary === ctx.id;
  const hasWitness = ctx.params.witness !== '';
  return start(ctx, createState(ctx, durable, wasPrimary ? (hasWitness ? 'fenced' : 'primary') : 'replica'));
}

function start(ctx: ReplicaContext, state: ReplicaState): ReplicaState {
  usePolicies(ctx);
  if (state.role !== 'replica') lead(ctx, state);
  renew(ctx, state);
  ctx.setTimer('renew', ctx.params.renewEveryMs * US_PER_MS);
  ctx.setTimer('ship', shipEveryUs(ctx));
  return state;
}

function usePolicies(ctx: ReplicaContext): void {
  ctx.usePolicies(WITNESS, [{ id: 'timeout', params: { timeoutMs: 2 * ctx.params.renewEveryMs + 200 } }]);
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
  else if (isFromWitness(message)) obeyWitness(ctx, state, message);
  else if (message.type === 'read' || (message.type === 'write' && takesWrites(ctx, state))) {
    const fits = admit(ctx, state.station, message, ctx.params.queueCapacity, (job, worker) => {
      serve(ctx, job, worker);
    });
    if (!fits) refuse(ctx, state, message);
  } else refuse(ctx, state, message);
}

export function isFromWitness(message: Received<ReplicationMessages>): message is WitnessRequest {
  const { role, type } = message;
  const isKnown = type === 'position' || type === 'promote' || type === 'handOver' || type === 'stop';
  return isKnown && role === 'control';
}

function serve(ctx: ReplicaContext, { message }: Job, worker: number): void {
  const { serviceTimeMs, serviceShape, serviceCv } = ctx.params;
  ctx.work(message.type, ctx.sample('service', timeUs(serviceTimeMs, serviceShape, serviceCv)), worker);
}

export function onWork(ctx: ReplicaContext, state: ReplicaState, { name, data }: Work): void {
  if (name === APPLYING) noteApplied(ctx, state);
  else if (name === WARMING_UP) {
    if (state.durable.term !== data) return;
    state.warmingUp = false;
    openWhenReady(ctx, state);
  } else {
    const job = release(state.station, Number(data), ctx.params.workers);
    if (job === null) return;
    ctx.span(name, job.startedAtUs, job.message);
    if (job.message.type === 'read') answerRead(ctx, state, job.message);
    else takeWrite(ctx, state, job.message);
    goOn(ctx, state);
  }
}

/** Idle workers take the waiting requests. */
function goOn(ctx: ReplicaContext, state: ReplicaState): void {
  takeWaiting(ctx, state.station, (job, worker) => {
    serve(ctx, job, worker);
  });
}

export function onTimer(ctx: ReplicaContext, state: ReplicaState, timer: Timer): void {
  if (timer.name === 'lease') endLease(ctx, state);
  else if (timer.name === 'renew') {
    renew(ctx, state);
    ctx.repeatTimer(timer, ctx.params.renewEveryMs * US_PER_MS);
  } else {
    shipAll(ctx, state);
    giveUpWaiting(ctx, state);
    ctx.repeatTimer(timer, shipEveryUs(ctx));
  }
}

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

export function onParams(ctx: ReplicaContext, state: ReplicaState): void {
  usePolicies(ctx);
  resizeStation(state.station, ctx.params.workers);
  goOn(ctx, state);
  settle(ctx, state);
}

/** The timers and the work of a replica in words, for `steps.events` of a kind. */
export const REPLICA_EVENTS = {
  ...STORING,
  lease: 'the lease of {me} runs out',
  renew: 'it is time for {me} to renew its lease, if it leads',
  ship: 'it is time for {me} to send new writes on, if it leads',
  apply: '{me} has applied a write of the primary',
  warmUp: '{me} has warmed up',
};
