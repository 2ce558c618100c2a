/**
 * Events of choreographed sagas. They are written together with the effect, and sent until the receiver acknowledges
 * them.
 */
import { isGood, US_PER_MS, type CallEnd } from '../../../kernel/index';
import { leftAfter, ORDER_SAGA, type SagaNews } from '../../../patterns/saga/index';
import type { Order, SagaReport } from '../messages';
import { waitUs } from '../ordering';
import { placeOf } from '../wording';
import { showBooks, type Outbound, type ParticipantContext, type ParticipantState } from './state';
import { sayResent, sayUndelivered } from './steps';

/** Key of the policies of events. */
export const EVENT = 'event';

/** Adds an event to the outbox, and sends it. */
export function tell(ctx: ParticipantContext, state: ParticipantState, news: SagaNews, order: Order): void {
  const { durable } = state;
  const out: Outbound = {
    id: ++durable.lastEvent,
    news: { $shared: true, ...news },
    order,
    attempts: 0,
  };
  durable.outbox.set(out.id, out);
  send(ctx, out);
  showBooks(ctx, state);
}

function send(ctx: ParticipantContext, { id, news, order }: Outbound): void {
  const { saga, step, undo } = news;
  const to = placeOf(ctx.params, step);
  const told: SagaReport = { saga, step, undo, order };
  ctx.call(to, 'event', told, { policies: EVENT, request: saga, data: id });
}

function resend(ctx: ParticipantContext, out: Outbound, isMinor = false): void {
  if (ctx.isStepping) ctx.step(sayResent, { params: ctx.params, news: out.news, isMinor });
  send(ctx, out);
}

/** Sends all events without an acknowledgement, after a restart. */
export function sendAll(ctx: ParticipantContext, { durable }: ParticipantState): void {
  for (const out of durable.outbox.values()) resend(ctx, out);
}

/** Sends an event again after its wait. */
export function sendAgain(ctx: ParticipantContext, { durable }: ParticipantState, id: number): void {
  const out = durable.outbox.get(id);
  if (out !== undefined) resend(ctx, out, true);
}

/** An event was acknowledged, or was not. */
export function onEventEnd(ctx: ParticipantContext, state: ParticipantState, end: CallEnd): void {
  const { durable } = state;
  const out = durable.outbox.get(Number(end.data));
  if (out === undefined || end.status === 'cancelled') return;
  if (isGood(end.status)) durable.outbox.delete(out.id);
  else if (++out.attempts < ctx.params.patience) {
    ctx.count('retries');
    ctx.setTimer('again', waitUs(ctx.params, out.attempts), out.id);
  } else park(ctx, state, out);
  if (ctx.isStepping && !isGood(end.status)) {
    const { params } = ctx;
    ctx.step(sayUndelivered, { end, saga: out.news.saga, made: out.attempts, most: params.patience, params });
  }
  showBooks(ctx, state);
}

function park(ctx: ParticipantContext, state: ParticipantState, out: Outbound): void {
  state.durable.outbox.delete(out.id);
  state.durable.parked.push(out);
  state.note = `Order ${out.news.saga} needs manual intervention: ${sayLeft(out.news).join(', ')}`;
  ctx.count('parked');
  ctx.log(state.note, { detail: true });
}

/** A person has solved the problem: all parked events are sent again. */
export function sendParked(ctx: ParticipantContext, state: ParticipantState): void {
  for (const out of state.durable.parked.splice(0)) {
    out.attempts = 0;
    state.durable.outbox.set(out.id, out);
    resend(ctx, out);
  }
  showBooks(ctx, state);
}

/** A step as a task in words: `undo hold`. */
export function sayNews({ step, undo }: SagaNews): string {
  return `${undo ? 'undo' : 'do'} ${ORDER_SAGA[step].id}`;
}

/** The remaining work of an order whose event could not be delivered, in words. */
export function sayLeft(news: SagaNews): string[] {
  return leftAfter(ORDER_SAGA, news).map((step) => sayNews({ ...news, step }));
}

/** Records the duration of an order since its beginning. */
export function observeEnd(ctx: ParticipantContext, state: ParticipantState, saga: number): void {
  const holding = state.durable.books.holdings.get(saga);
  if (!holding?.choreographed) return;
  ctx.count(holding.state === 'taken' ? 'sagasDone' : 'sagasCompensated');
  ctx.observe('sagaMs', (ctx.nowUs - holding.reservedAtUs) / US_PER_MS);
}
