/** The receiving side of a stage: waiting senders, the buffer, and demand. */
import { US_PER_MS, type ReceivedNote } from '../../../kernel/index';
import {
  requestItems,
  buffered,
  freeSlots,
  isNew,
  offer,
  outstanding,
  receive,
  setBound,
  subscribe,
  take,
  UNLIMITED,
  type Demand,
  type Offered,
  type Subscription,
} from '../../../patterns/backpressure/index';
import { timeUs } from '../../toolkit/params/distribution';
import type { ItemRequest, StageMessages } from '../messages';
import {
  boundOf,
  confirm,
  discardKey,
  DISCARDS,
  hold,
  isRelaying,
  letGo,
  type Discards,
  type Item,
  type StageContext,
  type StageState,
  type Waiting,
} from './state';

/** A publisher has started, or has no demand. It is told again how much has been requested. */
export function onReady(
  ctx: StageContext,
  state: StageState,
  { from, body }: ReceivedNote<StageMessages, 'ready'>,
): void {
  const { session } = body;
  const known = state.publishers.get(from);
  if (known?.session === session) tell(ctx, from, known.subscription);
  else if (known === undefined || known.session < session) subscribeTo(ctx, state, from, session);
}

function freeReserved({ publishers, buffer }: StageState, publisher: string): void {
  const known = publishers.get(publisher);
  if (known) buffer.reserved -= Math.min(buffer.reserved, outstanding(known.subscription));
}

export function onUnsubscribe(ctx: StageContext, state: StageState, publisher: string): void {
  freeReserved(state, publisher);
  state.publishers.delete(publisher);
  refill(ctx, state);
}

/** Starts a new subscription to a publisher. Items that were promised under the old one will not arrive. */
function subscribeTo(ctx: StageContext, state: StageState, publisher: string, session: number): void {
  freeReserved(state, publisher);
  state.lastSubscription = Math.max(state.lastSubscription + 1, ctx.nowUs);
  const subscription = subscribe(state.lastSubscription, ctx.params.policy === 'credits');
  state.publishers.set(publisher, { session, subscription });
  // The publisher sends the waiting items of the old subscription again.
  leaveDoor(ctx, state, ({ message, number }) => message.from === publisher && number > 0);
  if (!request(ctx, state, publisher, subscription)) tell(ctx, publisher, subscription);
}

function leaveDoor(ctx: StageContext, state: StageState, goes: (one: Waiting) => boolean): void {
  for (const one of state.door) if (goes(one)) ctx.abandon(one.message, 'cancelled');
  state.door = state.door.filter((one) => !goes(one));
}

function tell(ctx: StageContext, publisher: string, { id, limit }: Subscription): void {
  const demand: Demand = { subscription: id, upTo: limit };
  ctx.send(publisher, 'demand', demand);
}

/** Requests items for the free places. @returns whether the publisher was told */
function request(
  ctx: StageContext,
  state: StageState,
  publisher: string,
  subscription: Subscription,
): boolean {
  const { params } = ctx;
  if (params.policy !== 'credits' || subscription.limit === UNLIMITED) return false;
  const rules = { batch: params.batch, publishers: state.publishers.size };
  if (!requestItems(subscription, state.buffer, rules, params)) return false;
  ctx.count('requestsSent');
  tell(ctx, publisher, subscription);
  return true;
}

/** Requests more items from all publishers, as far as there are free places. */
export function requestMore(ctx: StageContext, state: StageState): void {
  if (ctx.params.policy !== 'credits') return;
  for (const [publisher, { subscription }] of state.publishers) {
    request(ctx, state, publisher, subscription);
  }
}

/** Handles an item from a client or from another stage. */
export function onItem(ctx: StageContext, state: StageState, message: ItemRequest): void {
  const { session, subscription: id, number } = message.body ?? {};
  const known = state.publishers.get(message.from);
  if (session === undefined || number === undefined) {
    // Clients do not send an item again, so one with an expired credit counts as one without.
    const hasCredit = known && number && known.subscription.id === id && isNew(known.subscription, number);
    admit(ctx, state, { message, number: hasCredit ? number : 0 });
    return;
  }
  if (known === undefined || known.subscription.id !== id) {
    // The item belongs to a subscription that has ended, so it will be sent again.
    if (known === undefined) subscribeTo(ctx, state, message.from, session);
    ctx.abandon(message, 'dropped');
    return;
  }
  const { subscription } = known;
  const isSame = (one: Waiting): boolean =>
    one.number === number && one.message.from === message.from && one.message.body?.subscription === id;
  const isFirst = isNew(subscription, number);
  const waiting = (isFirst ? state.door : [...state.unconfirmed.values()]).find(isSame);
  if (waiting) {
    ctx.abandon(waiting.message, 'cancelled');
    waiting.message = message;
  } else if (isFirst) admit(ctx, state, { message, number });
  else ctx.reply(message, 'completed');
}

/** Accepts an item, or applies the policy when the buffer is full. */
function admit(ctx: StageContext, state: StageState, one: Waiting): void {
  const { message, number } = one;
  const subscription = number > 0 ? state.publishers.get(message.from)?.subscription : undefined;
  const requested =
    subscription !== undefined && subscription.limit !== UNLIMITED && number <= subscription.limit;
  const arrived = itemOf(ctx, message);
  const offered = offerItem(ctx, state, arrived, requested);
  if (ctx.explain) explainOffer(ctx, state, message.request, offered);
  for (const item of offered.evicted) {
    letGo(ctx, state, item);
    confirm(ctx, state, item, 'rejected');
  }
  if (offered.outcome === 'blocked') {
    one.blockedAtUs ??= ctx.nowUs;
    state.door.push(one);
    return;
  }
  if (one.blockedAtUs !== undefined) ctx.span('held', one.blockedAtUs, message);
  if (subscription) receive(subscription, number);
  const lost = offered.evicted.length + (offered.outcome === 'dropped' ? 1 : 0);
  if (lost > 0) ctx.count('dropped', lost);
  if (offered.outcome === 'rejected') ctx.count('refused');
  for (const item of offered.evicted) noteDiscard(ctx, item.request);
  if (offered.outcome !== 'accepted') noteDiscard(ctx, message.request);
  if (offered.outcome === 'accepted' && isRelaying(ctx.params)) {
    arrived.ticket = ++state.lastTicket;
    state.unconfirmed.set(arrived.ticket, one);
  } else ctx.reply(message, offered.outcome === 'rejected' ? 'rejected' : 'completed');
}

function noteDiscard(ctx: StageContext, discarded: number): void {
  const discards = ctx.observer.notes<Discards>(DISCARDS, () => new Map());
  const key = discardKey(ctx.id, ctx.params);
  discards.set(key, { count: (discards.get(key)?.count ?? 0) + 1, request: discarded, atUs: ctx.nowUs });
}

/**
 * An idle worker counts as a free place when no other item waits for it, because it takes the item from the buffer at
 * once.
 */
function offerItem(ctx: StageContext, state: StageState, item: Item, requested: boolean): Offered<Item> {
  const { buffer } = state;
  const direct = state.busy < ctx.params.workers && buffered(buffer) === 0;
  if (direct && requested) buffer.reserved--;
  const offered: Offered<Item> = direct
    ? { outcome: 'accepted', evicted: [] }
    : offer(buffer, ctx.params.policy, item, requested);
  if (offered.outcome !== 'accepted') return offered;
  ctx.count('taken');
  hold(ctx, state, item);
  if (direct) begin(ctx, state, item);
  return offered;
}

function itemOf(ctx: StageContext, { body, request: asked, sentAtUs }: ItemRequest): Item {
  const { bornAtUs = sentAtUs } = body ?? {};
  return { request: asked, bornAtUs, takenAtUs: ctx.nowUs, bytes: Math.round(ctx.params.itemKb * 1000) };
}

function idleWorker({ workers }: StageState): number {
  const free = workers.indexOf(null);
  return free < 0 ? workers.length : free;
}

/** An idle worker begins to process an item. */
function begin(ctx: StageContext, state: StageState, item: Item): void {
  const worker = idleWorker(state);
  const { serviceTimeMs, serviceShape, serviceCv } = ctx.params;
  state.workers[worker] = item;
  state.busy++;
  ctx.observe('waitMs', (ctx.nowUs - item.takenAtUs) / US_PER_MS);
  ctx.work('item', ctx.sample('service', timeUs(serviceTimeMs, serviceShape, serviceCv)), worker);
}

/** Gives waiting items to idle workers, accepts items of waiting senders, and requests more. */
export function refill(ctx: StageContext, state: StageState): void {
  const { buffer } = state;
  for (;;) {
    while (state.busy < ctx.params.workers) {
      const item = take(buffer);
      if (item === null) break;
      begin(ctx, state, item);
    }
    const canEnter = freeSlots(buffer) > 0 || (state.busy < ctx.params.workers && buffered(buffer) === 0);
    const next = canEnter ? state.door.shift() : undefined;
    if (next === undefined) break;
    admit(ctx, state, next);
  }
  requestMore(ctx, state);
}

/** The parameters have changed: applies another bound or another policy for waiting senders. */
export function useParams(ctx: StageContext, state: StageState): void {
  const { policy } = ctx.params;
  const isLimited = [...state.publishers.values()].some(
    ({ subscription }) => subscription.limit !== UNLIMITED,
  );
  const limits = policy === 'credits';
  setBound(state.buffer, boundOf(ctx.params));
  if (state.publishers.size > 0 && limits !== isLimited) {
    for (const [publisher, { session }] of [...state.publishers]) subscribeTo(ctx, state, publisher, session);
  }
  if (policy !== 'block') for (const one of state.door.splice(0)) admit(ctx, state, one);
  refill(ctx, state);
}

function explainOffer(
  ctx: StageContext,
  { buffer }: StageState,
  item: number,
  { outcome, evicted }: Offered<Item>,
): void {
  const [me, length] = [`{${ctx.id}}`, buffered(buffer)];
  const full = `The buffer of ${me} is full (${length}), so`;
  const taken = length > 0 ? `buffers it at position ${length}` : 'starts on it at once';
  const sentences = {
    accepted:
      evicted.length > 0
        ? `${full} it drops the oldest item to take this one.`
        : `${me} ${isRelaying(ctx.params) ? 'takes' : 'acknowledges'} the item, and ${taken}.`,
    blocked: `${full} the sender is blocked until there is room.`,
    dropped: `${full} it drops the item, but still acknowledges it.`,
    rejected: `${full} it rejects the item.`,
  };
  ctx.explain?.(item, outcome, sentences[outcome]);
  for (const old of evicted) ctx.explain?.(old.request, 'dropped', `${full} it drops this item, the oldest.`);
}
