/** Reads and writes. A write is acknowledged when as many replicas have it as it waits for. */
import { US_PER_MS, type Asked, type Message, type Status } from '../../../kernel/index';
import {
  applyNext,
  acknowledgeUpTo,
  entryAt,
  lastIndex,
  write,
  type Entry,
} from '../../../patterns/replication/index';
import type { Lead, Outage, ReplicaAnswer, ReplicationMessages } from '../messages';
import { describeRead, describeRejection, describeWrite } from './explain';
import { ship, showUnsent } from './shipping';
import { countLostAtAnswer } from './losses';
import type { ReplicaContext, ReplicaState } from './state';

function leadOf({ durable }: ReplicaState): Lead {
  return { term: durable.term, primary: durable.primary };
}

function answerOf({ durable: { term, primary } }: ReplicaState, entry: Entry | undefined): ReplicaAnswer {
  const { index, value, version } = entry ?? { index: 0, value: 0, version: 0 };
  return { term, primary, index, value, version };
}

/** Answers with who leads, and nothing else. */
export function refuse(
  ctx: ReplicaContext,
  state: ReplicaState,
  message: Message,
  status: Status = 'rejected',
): void {
  ctx.reply(message, status, leadOf(state));
}

/** Only a primary with a lease takes writes. */
export function takesWrites(ctx: ReplicaContext, state: ReplicaState): boolean {
  return state.role === 'primary' && holdsLease(ctx, state);
}

/** Reads the rows as they are here, unless the reader has seen more. */
export function answerRead(
  ctx: ReplicaContext,
  state: ReplicaState,
  message: Asked<ReplicationMessages, 'read'>,
): void {
  const { store } = state.durable;
  const { key, atLeast = 0 } = message.body;
  if ((entryAt(store, store.applied)?.version ?? 0) < atLeast) {
    ctx.count('tooFarBehind');
    ctx.explain?.(
      message.request,
      'behind',
      `{${ctx.id}} has not applied this client’s last write yet, so it rejects the read.`,
    );
    refuse(ctx, state, message);
    return;
  }
  const row = visibleRow(ctx, state, key);
  ctx.explain?.(message.request, 'read', describeRead(ctx, state, key, row));
  ctx.reply(message, 'completed', answerOf(state, row));
}

/** [RP15] */
function visibleRow(
  ctx: ReplicaContext,
  { durable: { store }, waiting }: ReplicaState,
  key: number,
): Entry | undefined {
  const hidden = ctx.params.hidesWaiting && waiting.find(({ index }) => entryAt(store, index)?.key === key);
  return hidden ? (hidden.replaced ?? undefined) : store.rows.get(key);
}

/** A write goes into the log and the rows of the primary, and on to the replicas. */
export function takeWrite(
  ctx: ReplicaContext,
  state: ReplicaState,
  message: Asked<ReplicationMessages, 'write'>,
): void {
  if (!takesWrites(ctx, state)) {
    ctx.explain?.(message.request, 'rejected', describeRejection(ctx, state));
    refuse(ctx, state, message);
    return;
  }
  const { store, term } = state.durable;
  const { key, value } = message.body;
  const replaced = store.rows.get(key) ?? null;
  const { index } = write(store, term, key, value, ctx.nowUs);
  applyNext(store);
  ctx.count('writes');
  ctx.explain?.(message.request, 'appended', describeWrite(ctx, state, index));
  state.waiting.push({ index, message, sinceUs: ctx.nowUs, replaced });
  if (ctx.params.shipEveryMs === 0) {
    for (const [id, progress] of state.followers) ship(ctx, state, id, progress);
  }
  settle(ctx, state);
}

/** Acknowledges what enough replicas have. */
export function settle(ctx: ReplicaContext, state: ReplicaState): void {
  const { durable, followers, waiting } = state;
  const last = lastIndex(durable.store);
  const matches = [...followers.values()].map(({ match }) => match);
  const confirmed = acknowledgeUpTo(ctx.params.waitsFor, ctx.params.waitsForCount, matches, last);
  if (state.alone && confirmed >= last) {
    state.alone = false;
    ctx.log('Replicas respond again: writes wait for them');
  }
  const upTo = state.alone ? last : confirmed;
  if (waiting.length > 0 && waiting[0].index <= upTo && holdsLease(ctx, state)) {
    const open = waiting.findIndex(({ index }) => index > upTo);
    for (const one of waiting.splice(0, open < 0 ? waiting.length : open)) acknowledge(ctx, state, one);
  }
  ctx.gauge('waiting', waiting.length);
  if (state.handOver !== null && matches.every((match) => match >= last)) {
    ctx.reply(state.handOver, 'completed');
    state.handOver = null;
  }
}

function acknowledge(
  ctx: ReplicaContext,
  state: ReplicaState,
  { index, message, sinceUs }: ReplicaState['waiting'][number],
): void {
  const { durable } = state;
  if (sinceUs < ctx.nowUs)
    ctx.explain?.(
      message.request,
      'acknowledged',
      `{${ctx.id}} ${state.alone || ctx.params.waitsFor === 'none' ? 'stops waiting for replicas' : 'has the acks that it needs'}, and acknowledges the write.`,
    );
  durable.acknowledged = index;
  countLostAtAnswer(ctx, durable);
  showUnsent(ctx, state);
  ctx.observe('waitsForReplicasMs', (ctx.nowUs - sinceUs) / US_PER_MS);
  ctx.reply(message, 'completed', answerOf(state, entryAt(durable.store, index)));
  if (state.promotion !== null) noteResumed(ctx, state);
}

/** A primary whose replicas are silent may go on without them. */
export function giveUpWaiting(ctx: ReplicaContext, state: ReplicaState): void {
  const { fallsBackMs, waitsFor } = ctx.params;
  if (fallsBackMs === 0 || waitsFor === 'none' || state.alone || state.waiting.length === 0) return;
  if (ctx.nowUs - state.waiting[0].sinceUs < fallsBackMs * US_PER_MS) return;
  state.alone = true;
  ctx.log('Replicas do not respond: falls back to asynchronous');
  settle(ctx, state);
}

/** Writes that it can no longer acknowledge: nobody can say whether they will stay. */
export function failWaiting(ctx: ReplicaContext, state: ReplicaState): void {
  for (const { message } of state.waiting.splice(0)) {
    ctx.explain?.(
      message.request,
      'in doubt',
      `{${ctx.id}} stops being the primary before the write is replicated.`,
    );
    refuse(ctx, state, message, 'failed');
  }
  ctx.gauge('waiting', 0);
}

/** Tells whether the primary may acknowledge writes. */
function holdsLease(ctx: ReplicaContext, { leaseUntilUs }: ReplicaState): boolean {
  const { witness, ignoresLease } = ctx.params;
  return witness === '' || ignoresLease || ctx.clockUs() < leaseUntilUs;
}

/** The first write of the new term is acknowledged. The outage began with the last write before it. */
function noteResumed(ctx: ReplicaContext, state: ReplicaState): void {
  const { promotion, durable, begins } = state;
  if (promotion === null) return;
  state.promotion = null;
  const before = entryAt(durable.store, begins);
  if (before === undefined) return;
  const outage: Outage = {
    detectionUs: promotion.lostAtUs - before.version,
    promotionUs: promotion.toldAtUs - promotion.lostAtUs,
    warmUpUs: ctx.nowUs - promotion.toldAtUs,
  };
  state.outage = outage;
  ctx.observe('detectionMs', outage.detectionUs / US_PER_MS);
  ctx.observe('promotionMs', outage.promotionUs / US_PER_MS);
  ctx.observe('warmUpMs', outage.warmUpUs / US_PER_MS);
  ctx.observe('outageMs', (ctx.nowUs - before.version) / US_PER_MS);
}
