/** The primary: its lease, its promotion, and the end of its term. */
import { isAnswered, isUnanswered, US_PER_MS, type Asked, type Ended } from '../../../kernel/index';
import { createProgress, lastIndex, positionOf } from '../../../patterns/replication/index';
import type { Lead, Promotion, Renewal, ReplicationMessages, WitnessRequest } from '../messages';
import { shipAll } from './shipping';
import { countLostAtPromotion } from './losses';
import { failWaiting, refuse, settle } from './serving';
import { become, othersOf, say, type ReplicaContext, type ReplicaState } from './state';
import { vouchedUntilUs } from './vouching';

/** The name of the work before a new primary takes writes, and the key of the policies for calls to the witness. */
export const WARMING_UP = 'warmUp';
export const WITNESS = 'witness';

/** Extends the lease until a time of the primary's own clock. */
export function extendLease(ctx: ReplicaContext, state: ReplicaState, untilUs: number): void {
  state.leaseUntilUs = untilUs;
  const leftUs = Math.max(0, untilUs - ctx.clockUs());
  if (!ctx.moveTimer(state.leaseTimer, leftUs)) state.leaseTimer = ctx.setTimer('lease', leftUs);
}

/** The primary begins its term with the log that it has. */
export function lead(ctx: ReplicaContext, state: ReplicaState): void {
  const { store } = state.durable;
  state.begins = lastIndex(store);
  state.followers = new Map(othersOf(ctx).map((id) => [id, createProgress(store)]));
}

/** Asks the witness to renew the lease. The new lease begins at the time of this request. */
export function renew(ctx: ReplicaContext, { durable, outage, role }: ReplicaState): void {
  if (role === 'replica' || ctx.params.witness === '') return;
  const body: Renewal = { term: durable.term, outage };
  ctx.call(ctx.params.witness, 'renew', body, {
    policies: WITNESS,
    control: true,
    data: { askedAtUs: ctx.clockUs(), term: durable.term },
  });
}

export function noteRenewal(ctx: ReplicaContext, state: ReplicaState, end: Ended<ReplicationMessages>): void {
  if (end.type !== 'renew' && end.type !== 'vouch') return;
  const { askedAtUs, term } = end.data as { askedAtUs: number; term: number };
  if (term !== state.durable.term || state.role === 'replica') return;
  if (isAnswered(end)) {
    const untilUs = askedAtUs + end.answer.leaseUs;
    if (end.type === 'vouch') state.vouches.set(end.to, untilUs);
    keepLeading(ctx, state, end.type === 'vouch' ? vouchedUntilUs(ctx, state) : untilUs);
  } else if (end.answer !== null && 'term' in end.answer && end.answer.term > term) {
    depose(ctx, state, end.answer);
  } else if (end.type === 'renew' && isUnanswered(end) && ctx.params.outlivesWitness) askReplicas(ctx, state);
}

function keepLeading(ctx: ReplicaContext, state: ReplicaState, untilUs: number): void {
  extendLease(ctx, state, Math.max(state.leaseUntilUs, untilUs));
  if (ctx.clockUs() < state.leaseUntilUs) become(ctx, state, { type: 'renewed' });
}

/** [RP16] */
function askReplicas(ctx: ReplicaContext, state: ReplicaState): void {
  const [{ term }, others] = [state.durable, othersOf(ctx)];
  const options = { policies: WITNESS, control: true, data: { askedAtUs: ctx.clockUs(), term } };
  for (const id of others) ctx.call(id, 'vouch', { term }, options);
  if (others.length === 0) keepLeading(ctx, state, vouchedUntilUs(ctx, state));
}

/** The lease has expired. There can be another primary already. */
export function endLease(ctx: ReplicaContext, state: ReplicaState): void {
  const leftUs = state.leaseUntilUs - ctx.clockUs();
  if (leftUs > 0) {
    state.leaseTimer = ctx.setTimer('lease', leftUs);
    return;
  }
  if (!become(ctx, state, { type: 'leaseOver', obeys: !ctx.params.ignoresLease })) return;
  say(ctx, state, 'Lease expired: acknowledges no writes');
  stopLeading(ctx, state);
}

function stopLeading(ctx: ReplicaContext, state: ReplicaState): void {
  failWaiting(ctx, state);
  state.alone = false;
  if (state.handOver === null) return;
  ctx.reply(state.handOver, 'failed');
  state.handOver = null;
}

/** There is a newer term. A primary steps down. */
export function depose(ctx: ReplicaContext, state: ReplicaState, { term, primary }: Lead): void {
  state.durable.term = term;
  state.durable.primary = primary;
  if (!become(ctx, state, { type: 'deposed' })) return;
  state.followers.clear();
  state.promotion = null;
  state.outage = null;
  stopLeading(ctx, state);
  say(ctx, state, primary === '' ? 'Steps down' : `Steps down: ${primary} is primary`);
}

/** Learns the primary from another node. The newest term counts. */
export function hearOf(ctx: ReplicaContext, state: ReplicaState, known: Lead): void {
  const { durable } = state;
  if (known.term > durable.term) depose(ctx, state, known);
  else if (known.term === durable.term && durable.primary === '') durable.primary = known.primary;
}

/** Does what the witness asks. Requests of an old term are refused. */
export function obeyWitness(ctx: ReplicaContext, state: ReplicaState, message: WitnessRequest): void {
  if (message.type === 'handOver' || message.type === 'stop') {
    leave(ctx, state, message);
    return;
  }
  const { term } = message.body;
  const { durable } = state;
  const isDecided = message.type === 'position' && durable.primary !== '' && term === durable.term;
  const isBound = message.type === 'position' && ctx.clockUs() < state.boundUntilUs;
  if (term < durable.term || isDecided || isBound) refuse(ctx, state, message);
  else if (message.type === 'position') {
    if (term > durable.term) depose(ctx, state, { term, primary: '' });
    ctx.reply(message, 'completed', positionOf(durable.store));
  } else {
    ctx.reply(message, 'completed');
    takeOver(ctx, state, message.body);
  }
}

type Departure = Asked<ReplicationMessages, 'handOver' | 'stop'>;

/** Takes no more writes. The answer follows when all replicas have the whole log, or at once after `stop`. */
function leave(ctx: ReplicaContext, state: ReplicaState, message: Departure): void {
  if (!become(ctx, state, { type: 'handingOver' })) {
    ctx.reply(message, 'failed');
    return;
  }
  if (message.type === 'stop') {
    // The next primary can lack these writes, so they are not acknowledged any more.
    failWaiting(ctx, state);
    ctx.reply(message, 'completed', positionOf(state.durable.store));
    return;
  }
  state.handOver = message;
  shipAll(ctx, state);
  settle(ctx, state);
}

/** The replica becomes primary. First it applies its whole log to its rows. */
export function takeOver(
  ctx: ReplicaContext,
  state: ReplicaState,
  { term, leaseUs, lostAtUs }: Promotion,
): void {
  const { durable } = state;
  if (durable.primary === ctx.id && durable.term === term) return;
  durable.term = term;
  durable.primary = ctx.id;
  countLostAtPromotion(ctx, durable);
  state.promotion = { lostAtUs, toldAtUs: ctx.nowUs };
  state.outage = null;
  state.leaseUntilUs = 0;
  extendLease(ctx, state, ctx.clockUs() + leaseUs);
  become(ctx, state, { type: 'promoted' });
  state.warmingUp = true;
  say(ctx, state, `Primary of term ${term}: warms up`);
  ctx.work(WARMING_UP, ctx.params.warmUpMs * US_PER_MS, term);
}

/** The new primary takes writes when its warm-up has ended and its whole log is applied. */
export function openWhenReady(ctx: ReplicaContext, state: ReplicaState): void {
  const { store } = state.durable;
  if (state.role !== 'warmingUp' || state.warmingUp || store.applied < lastIndex(store)) return;
  lead(ctx, state);
  become(ctx, state, { type: 'caughtUp' });
  say(ctx, state, `Accepts writes from index ${lastIndex(store) + 1}`);
  shipAll(ctx, state);
}
