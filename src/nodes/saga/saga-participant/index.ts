/**
 * A saga participant that holds orders, money, stock or parcels. It executes and compensates its steps on the commands
 * of an orchestrator, or in reaction to the events of other participants (choreography).
 */
import {
  defineNode,
  murmur3,
  US_PER_MS,
  type Asked,
  type NodeId,
  type Received,
} from '../../../kernel/index';
import {
  isDirty,
  nextEvent,
  ORDER_SAGA,
  perform,
  readLatest,
  type Command,
  type Performed,
} from '../../../patterns/saga/index';
import { createStation } from '../../toolkit/station';
import { spanCalled, workerPool } from '../../toolkit/traits/worker-pool';
import { timeout } from '../../toolkit/traits/timeout';
import type { OrderRequest, SagaMessages, SagaReport } from '../messages';
import { orderOf } from '../ordering';
import { SAGA_PARTICIPANT } from '../kinds';
import { addEvent, EVENT, onEventEnd, retryParked, sayNews, sendAgain, sendAll } from '../outbox';
import { noteTransition } from './order-machine';
import { participantMetrics, sample } from './summary';
import { participantParams } from './params';
import { firstDisk, showBooks, type ParticipantContext, type ParticipantState } from './state';
import { sayArrived, sayBooked, sayFails, sayRead } from './steps';

function onMessage(ctx: ParticipantContext, state: ParticipantState, message: Received<SagaMessages>): void {
  const known = message.type === 'command' || message.type === 'event';
  const fromClient = message.type === 'read' || (message.type === 'write' && message.request > 0);
  if (!known && !(fromClient && ctx.params.role === 'orders')) {
    if (message.role !== 'note') ctx.reply(message, 'failed');
    return;
  }
  const fits = pool.offer(ctx, state, message);
  if (fits && message.type === 'write' && !arrivalTimes(ctx).has(message.request))
    arrivalTimes(ctx).set(message.request, ctx.nowUs);
  if (ctx.isStepping) ctx.step(sayArrived, { message, fits });
  // A refusal would mean that the order is rejected, but it has not even been checked.
  if (!fits) ctx.reply(message, 'failed');
}

const pool = workerPool([], serve, { work: 'step', spans: spanCalled() });

/** Every effect happens at one moment, the end of the work. */
function serve(ctx: ParticipantContext, state: ParticipantState, message: Asked<SagaMessages>): void {
  if (message.type === 'read') read(ctx, state, message);
  else if (message.type === 'write') begin(ctx, state, message);
  else carryOut(ctx, state, message);
  showBooks(ctx, state);
}

/** Answers with the state of a customer's last order. */
function read(ctx: ParticipantContext, state: ParticipantState, message: Asked<SagaMessages, 'read'>): void {
  const { customer } = orderOf(message);
  const { books } = state.durable;
  const shown = readLatest(books, customer, ctx.params.semanticLock);
  if (ctx.isStepping)
    ctx.step(sayRead, { holding: books.holdings.get(books.latest.get(customer) ?? -1), shown });
  if (shown === 'pending') ctx.count('shownPending');
  ctx.reply(message, 'completed', { shown });
}

/** Begins an order without an orchestrator. It goes from one participant to the next. */
function begin(ctx: ParticipantContext, state: ParticipantState, message: OrderRequest): void {
  const told: SagaReport = { saga: message.request, step: 0, undo: false, order: orderOf(message) };
  const isNew = !state.durable.books.holdings.has(told.saga);
  const { answer } = book(ctx, state, told, null);
  if (isNew) ctx.count('sagasBegun');
  ctx.reply(message, answer === 'done' ? 'completed' : 'rejected');
}

/** Carries out a step. An orchestrator gets the result; another participant gets an acknowledgement of its event. */
function carryOut(
  ctx: ParticipantContext,
  state: ParticipantState,
  message: Asked<SagaMessages, 'command' | 'event'>,
): void {
  const told = message.body;
  if (fails(ctx, told)) {
    ctx.count('failures');
    ctx.step(sayFails, told);
    ctx.reply(message, 'failed');
    return;
  }
  const choreographed = message.type === 'event';
  const { answer } = book(ctx, state, told, choreographed ? null : message.from);
  ctx.reply(message, choreographed || answer === 'done' ? 'completed' : 'rejected');
}

/** Tells whether the participant fails now, or can never undo this step. */
function fails(ctx: ParticipantContext, { saga, undo }: SagaReport): boolean {
  const { failureRatio, stuckRatio } = ctx.params;
  if (undo && stuckRatio > 0 && murmur3(`${ctx.id} ${saga}`) / 2 ** 32 < stuckRatio) return true;
  return failureRatio > 0 && ctx.uniform('failures') < failureRatio;
}

/**
 * Does or undoes a step, and writes the resulting event in the same transaction.
 * @param orchestrator null for an order without one
 */
function book(
  ctx: ParticipantContext,
  state: ParticipantState,
  told: SagaReport,
  orchestrator: NodeId | null,
): Performed {
  const { params } = ctx;
  const { books } = state.durable;
  const choreographed = orchestrator === null;
  const before = books.holdings.get(told.saga)?.state;
  const isNew = before === undefined;
  const command = commandOf(ctx, told, choreographed);
  const canRefuse =
    (isNew || !params.idempotent) && params.refusalRatio > 0 && ORDER_SAGA[told.step].nature !== 'retriable';
  const isGivenUp = isNew && told.hasFailed === true;
  const refuses = isGivenUp || (canRefuse && !told.undo && ctx.uniform('refusals') < params.refusalRatio);
  const performed = perform(books, params, command, refuses, ctx.nowUs);
  note(ctx, state, told, performed, isNew, choreographed);
  const goesOn = choreographed && (performed.effect || isNew);
  if (goesOn) noteTransition(state, told, before, performed.answer, ctx.nowUs);
  const news = goesOn ? nextEvent(ORDER_SAGA, told, performed.answer) : undefined;
  if (news?.undo && !params.compensates) ctx.count('abandoned');
  else if (news) addEvent(ctx, state, news, told.order);
  else if (goesOn) observeEnd(ctx, state, told.saga);
  if (ctx.isStepping)
    ctx.step(sayBooked, { ...performed, params, told, before, refuses, orchestrator, news });
  return performed;
}

/** For measuring only: by order, when it arrived. An orchestrator's time includes the first step too. */
function arrivalTimes({ observer }: ParticipantContext): Map<number, number> {
  return observer.notes('arrivals of choreographed orders', () => new Map<number, number>());
}

/** Records the duration of an order since its beginning. */
function observeEnd(ctx: ParticipantContext, state: ParticipantState, saga: number): void {
  const holding = state.durable.books.holdings.get(saga);
  if (!holding?.choreographed) return;
  ctx.count(holding.state === 'taken' ? 'sagasDone' : 'sagasCompensated');
  const beganAtUs = arrivalTimes(ctx).get(saga) ?? holding.reservedAtUs;
  arrivalTimes(ctx).delete(saga);
  ctx.observe('sagaMs', (ctx.nowUs - beganAtUs) / US_PER_MS);
}

function commandOf(
  ctx: ParticipantContext,
  { saga, step, undo, order }: SagaReport,
  choreographed: boolean,
): Command {
  const { customer, item, price } = order;
  const [account, amount] = {
    orders: [customer, 0],
    payments: [customer, price],
    inventory: [item, 1],
    shipping: [0, 1],
  }[ctx.params.role];
  return { saga, does: undo ? 'undo' : ORDER_SAGA[step].does, account, amount, choreographed };
}

function note(
  ctx: ParticipantContext,
  state: ParticipantState,
  told: SagaReport,
  { answer, effect }: Performed,
  isNew: boolean,
  choreographed: boolean,
): void {
  const { saga, step, undo } = told;
  if (effect) {
    const holding = state.durable.books.holdings.get(saga);
    const dirty = holding !== undefined && isDirty(holding);
    state.latest = { $shared: true, saga, step, undo, choreographed, dirty };
    ctx.count(undo ? 'undone' : 'effects');
    if (!dirty) return;
    state.durable.dirtyReads++;
    ctx.count('dirtyReads');
    state.note = `Order ${saga} was shown as confirmed but is cancelled`;
  } else if (answer === 'refused' && isNew) {
    ctx.count('refusals');
    state.note = `Order ${saga} rejected: ${ORDER_SAGA[step].id}`;
  } else {
    ctx.count('repeats');
    state.note = `Order ${saga}: ${sayNews(told)} was a duplicate`;
  }
  ctx.log(state.note, { detail: true });
}

export const kind = defineNode({
  kind: SAGA_PARTICIPANT,
  title: 'Participant',
  params: participantParams,
  metrics: participantMetrics,
  // A probe gets its answer without the load.
  traits: [timeout(EVENT, 'eventTimeoutMs'), { ...pool, onProbe: undefined }],
  disk: firstDisk,
  state: (_ctx, durable): ParticipantState => ({
    station: createStation(),
    latest: null,
    transitions: new Map(),
    queues: new Map(),
    note: '',
    durable,
  }),
  onStart: (ctx, state, isRestart) => {
    if (!isRestart) return;
    sendAll(ctx, state);
    showBooks(ctx, state);
  },
  timers: {
    again: (ctx, state, { data }) => {
      sendAgain(ctx, state, Number(data));
    },
  },
  expects: { received: { command: 'order', event: 'order' } },
  onMessage,
  onOutcome: onEventEnd,
  actions: { retry: retryParked },
  sample,
  unaffectedBy: { skew: 'compares no clocks' },
});
