/**
 * A work queue: stores the messages of producers on disk, and delivers each to one of its competing consumers. A
 * delivery is a call: a success acknowledges the message (ack), a failure rejects it (nack).
 */
import { defineNode, isConnectionError, isGood, NO_EVENT, US_PER_MS } from '../../../kernel/index';
import type { CallEnd, Message, Received, ReceivedNote, Unaffected, Work } from '../../../kernel/index';
import {
  acknowledge,
  createWorkQueue,
  giveBack,
  passTime,
  poison,
  purge,
  redrive,
  refuse,
  take,
  tally,
} from '../../../patterns/work-queue/index';
import type { Delivery, QueueMessage, Requeued } from '../../../patterns/work-queue/index';
import { counted } from '../../wording/phrases';
import { clientFields } from '../../toolkit/client-fields';
import type { DeliveryBody } from '../../toolkit/messages';
import {
  endRelay,
  hasOverslept,
  noteAsked,
  relay,
  replicate,
  standbyNote,
  standsBy,
} from '../../toolkit/traits/standby';
import { noteDelivered } from '../jobs';
import { QUEUE } from '../kinds';
import type { QueueMessages } from '../messages';
import { describeAccepted, describeDelivery } from './explain';
import { queueMetrics } from './metrics';
import { queueParams } from './params';
import {
  booksOf,
  countLosses,
  createState,
  moveBooks,
  rulesOf,
  setDueTimer,
  showBooks,
  type QueueContext,
  type QueueState,
} from './state';
import { acceptAtAll, queueStandby, type StoredBody } from './standby';

/** Call data of a delivery. */
type DeliveryData = { id: number; attempt: number };

/** How long the delivery of a dropped message stays open for a late answer. No redelivery will close it. */
const LATE_ANSWER_MS = 30_000;

/** Starts with the messages on the disk. Answers to deliveries from before the crash do not arrive. */
function onStart(ctx: QueueContext, state: QueueState, isRestart: boolean): void {
  if (!isRestart || standsBy(state)) return;
  lookAtClock(ctx, state);
  settle(ctx, state);
}

function onMessage(ctx: QueueContext, state: QueueState, message: Received<QueueMessages>): void {
  if (message.type === 'demand') noteAsking(ctx, state, message);
  else if (standsBy(state)) relay(ctx, state, message);
  else if (message.role === 'request') receive(ctx, state, message);
  else if (message.type === 'depth') ctx.reply(message, 'completed', tally(booksOf(state)));
  else if (message.type === 'retirement') {
    const { consumer, forMs } = message.body;
    state.retiring.set(consumer, { request: message, untilUs: ctx.clockUs() + forMs * US_PER_MS });
    settle(ctx, state);
  } else if (message.role === 'control') ctx.reply(message, 'failed');
}

/** A consumer tells how many messages it can take. */
function noteAsking(
  ctx: QueueContext,
  state: QueueState,
  { from, body }: ReceivedNote<QueueMessages, 'demand'>,
): void {
  noteAsked(state);
  const { free, forMs } = body;
  const untilUs = ctx.clockUs() + forMs * US_PER_MS;
  const known = state.asking.findIndex(({ consumer }) => consumer === from);
  if (free === 0) {
    if (known >= 0) state.asking.splice(known, 1);
  } else if (known >= 0) state.asking[known] = { consumer: from, free, untilUs };
  else state.asking.push({ consumer: from, free, untilUs });
  settle(ctx, state);
}

/** Stores a message from a producer. The message is acknowledged when it is on the disk. */
function receive(ctx: QueueContext, state: QueueState, message: Message): void {
  const { waiting } = booksOf(state);
  if (waiting.length + state.storing >= ctx.params.capacity) {
    ctx.explain?.(
      message.request,
      'rejected',
      `{${ctx.id}} is full (${ctx.params.capacity}), and rejects the message.`,
    );
    ctx.reply(message, 'rejected');
    return;
  }
  if (ctx.params.memoryOnly) {
    keep(ctx, state, message);
    return;
  }
  state.storing++;
  ctx.work('storing', ctx.params.storeTimeMs * US_PER_MS, message);
}

function endStoring(ctx: QueueContext, state: QueueState, work: Work): void {
  state.storing--;
  if (standsBy(state)) ctx.reply(work.data as Message, 'failed');
  else keep(ctx, state, work.data as Message);
}

function keep(ctx: QueueContext, state: QueueState, message: Message): void {
  const { key = 0 } = clientFields(message);
  ctx.explain?.(message.request, ...describeAccepted(ctx.id, booksOf(state).waiting.length));
  acceptAtAll(ctx, state, key, { sent: message.body, request: message.request });
  ctx.count('accepted');
  ctx.reply(message, 'completed');
  settle(ctx, state);
}

/** Delivers the messages that are due, and sets the timer for the next change. */
function settle(ctx: QueueContext, state: QueueState): void {
  endRetirements(ctx, state);
  if (!standsBy(state) && !hasOverslept(ctx, state)) handOut(ctx, state);
  setDueTimer(ctx, state);
  countLosses(ctx, state);
  showBooks(ctx, state);
}

/** Delivers messages to the consumers that ask, in turn. */
function handOut(ctx: QueueContext, state: QueueState): void {
  const { asking, retiring } = state;
  const rules = rulesOf(ctx);
  const clockUs = ctx.clockUs();
  let at = 0;
  while (at < asking.length) {
    const one = asking[at];
    if (one.untilUs <= clockUs || retiring.has(one.consumer)) {
      asking.splice(at, 1);
      continue;
    }
    const delivery = take(booksOf(state), rules, one.consumer, clockUs);
    if (delivery === null) {
      if (rules.everyone === null) return;
      at++;
      continue;
    }
    deliver(ctx, state, one.consumer, delivery);
    asking.splice(at, 1);
    if (--one.free > 0) asking.push(one);
  }
}

function deliver(ctx: QueueContext, state: QueueState, consumer: string, delivery: Delivery): void {
  const { message, position, attempt, poison: isPoison } = delivery;
  const { id, group } = message;
  const { sent, request } = message.body as StoredBody;
  const body: DeliveryBody = { id, group, position, attempt, poison: isPoison, request, message: sent };
  const data: DeliveryData = { id, attempt };
  if (ctx.params.delivery === 'atMostOnce') {
    replicate(ctx, state, { gone: id });
    noteDelivered(ctx, consumer, delivery);
  }
  ctx.count('deliveries');
  ctx.explain?.(request, ...describeDelivery(ctx.id, consumer, attempt));
  if (attempt > 1) ctx.count('redeliveries');
  const call = ctx.call(consumer, 'delivery', body, { request, data });
  const calls = state.calls.get(id);
  if (calls) calls.push(call);
  else state.calls.set(id, [call]);
}

/** A delivery has ended. The answers of cancelled deliveries do not matter. */
function onOutcome(ctx: QueueContext, state: QueueState, end: CallEnd): void {
  if (endRelay(ctx, end) || end.status === 'cancelled') return;
  const { id, attempt } = end.data as DeliveryData;
  const books = booksOf(state);
  const rules = rulesOf(ctx);
  if (isConnectionError(end) && ctx.params.returnsAtOnce) {
    state.asking = state.asking.filter(({ consumer }) => consumer !== end.to);
    const became = giveBack(books, rules, id, attempt);
    if (became !== null) noteRequeued(ctx, state, id, attempt, became, 'its consumer is gone');
  } else if (!isGood(end.status)) {
    const became = refuse(books, rules, id, attempt, ctx.clockUs());
    if (became !== null) noteRequeued(ctx, state, id, attempt, became, 'refused');
  } else {
    const isLate = books.leases.get(id)?.entry.attempts !== attempt;
    const done = books.done;
    const message = acknowledge(books, rules, id, end.to);
    if (books.done > done) {
      noteDone(ctx, state, id, message);
      if (isLate) noteLate(ctx, state, id);
    }
  }
  settle(ctx, state);
}

function noteDone(ctx: QueueContext, state: QueueState, id: number, message: QueueMessage | null): void {
  ctx.count('done');
  // A delivery that was still on a very slow link looked lost.
  const books = booksOf(state);
  if (message === null && books.neverDone) books.neverDone = books.neverDone.filter((one) => one !== id);
  replicate(ctx, state, { gone: id });
  if (message !== null) {
    const tookUs = Math.max(0, ctx.clockUs() - message.acceptedAtUs);
    ctx.observe('timeToDoneMs', tookUs / US_PER_MS);
    ctx.observer.waited(ctx.id, tookUs);
  }
  forgetCalls(ctx, state, id);
}

function noteLate(ctx: QueueContext, state: QueueState, id: number): void {
  ctx.count('lateAnswers');
  state.note = `Message ${id} was acknowledged after its visibility timeout`;
  ctx.log(state.note, { detail: true });
}

/** Cancels all other deliveries of a message. */
function forgetCalls(ctx: QueueContext, state: QueueState, id: number): void {
  const calls = state.calls.get(id) ?? [];
  state.calls.delete(id);
  for (const call of calls) ctx.cancelCall(call);
}

function noteRequeued(
  ctx: QueueContext,
  state: QueueState,
  id: number,
  attempt: number,
  became: Requeued,
  why: string,
): void {
  const name = `Message ${id}`;
  if (became === 'requeued') state.note = `${name} is requeued: ${why}`;
  else if (became === 'postponed') {
    ctx.count('refusals');
    state.note = `${name} was nacked and will be retried`;
  } else if (became === 'lost') {
    state.note = `${name} is dropped: ${why}`;
    ctx.setTimer('forget', LATE_ANSWER_MS * US_PER_MS, id);
  } else {
    ctx.count('deaths');
    replicate(ctx, state, { dead: id });
    state.note = `${name} is dead-lettered after ${counted(attempt, 'attempt')}`;
    forgetCalls(ctx, state, id);
  }
  ctx.log(state.note, { detail: true });
}

function settleDue(ctx: QueueContext, state: QueueState): void {
  state.timer = NO_EVENT;
  state.timerAtUs = Infinity;
  lookAtClock(ctx, state);
  settle(ctx, state);
}

function lookAtClock(ctx: QueueContext, state: QueueState): void {
  for (const { entry, became } of passTime(booksOf(state), rulesOf(ctx), ctx.clockUs())) {
    ctx.count('timeouts');
    noteRequeued(ctx, state, entry.message.id, entry.attempts, became, 'visibility timeout expired');
  }
}

/** Answers the request for a retirement when the consumer has no messages left. */
function endRetirements(ctx: QueueContext, state: QueueState): void {
  const { retiring } = state;
  if (retiring.size === 0) return;
  const leases = [...booksOf(state).leases.values()];
  for (const [consumer, retirement] of retiring) {
    if (retirement.untilUs <= ctx.clockUs()) retiring.delete(consumer);
    if (retirement.request === null || leases.some(({ holders }) => holders.includes(consumer))) continue;
    ctx.reply(retirement.request, 'completed');
    retirement.request = null;
  }
}

function onParams(ctx: QueueContext, state: QueueState): void {
  moveBooks(ctx, state);
  settle(ctx, state);
}

/** Forgets consumers that have left the group. Without a group, the queue does not know its consumers. */
function onMembers(ctx: QueueContext, state: QueueState): void {
  if (ctx.params.consumers === '') return;
  const members = ctx.members(ctx.params.consumers);
  state.asking = state.asking.filter(({ consumer }) => members.includes(consumer));
  for (const consumer of [...state.retiring.keys()]) {
    if (!members.includes(consumer)) state.retiring.delete(consumer);
  }
  settle(ctx, state);
}

export const kind = defineNode({
  kind: QUEUE,
  title: 'Queue',
  takes: 'events',
  params: queueParams,
  metrics: queueMetrics,
  traits: [queueStandby(settle)],
  noteMeaning: standbyNote,
  disk: createWorkQueue,
  state: createState,
  onStart,
  onMessage,
  works: { storing: endStoring },
  onOutcome,
  timers: {
    due: settleDue,
    forget: (ctx, state, { data }) => {
      forgetCalls(ctx, state, Number(data));
    },
  },
  onParams,
  onMembers,
  actions: {
    redrive: {
      title: 'Redrive',
      help: 'Puts all messages of the dead-letter queue back at the end of the queue, like new messages.',
      refuse: (state: QueueState) =>
        booksOf(state).dead.length > 0 ? null : 'The dead-letter queue is empty.',
      run: (ctx, state) => {
        const redriven = redrive(booksOf(state));
        replicate(ctx, state);
        ctx.count('redriven', redriven);
        state.note = `${counted(redriven, 'message is', 'messages are')} redriven from the DLQ`;
        ctx.log(state.note);
        settle(ctx, state);
        return null;
      },
    },
    purge: {
      title: 'Purge',
      help: 'Deletes all messages that are queued or in flight.',
      isUnsearched: true,
      run: (ctx, state) => {
        const ids = purge(booksOf(state));
        for (const id of ids) forgetCalls(ctx, state, id);
        replicate(ctx, state);
        state.note = `${counted(ids.length, 'message is', 'messages are')} purged`;
        ctx.log(state.note);
        settle(ctx, state);
        return null;
      },
    },
    poison: {
      title: 'Poison a message',
      help: 'Makes the first queued message, or the next new one, impossible to process for every consumer.',
      run: (ctx, state) => {
        const id = poison(booksOf(state));
        replicate(ctx, state);
        state.note = id > 0 ? `Message ${id} is poisoned` : 'The next message will be poison';
        ctx.log(state.note);
        return null;
      },
    },
  },
  unaffectedBy: ({ memoryOnly }): Unaffected => (memoryOnly ? { slow: 'does no processing of its own' } : {}),
});
