/**
 * Customers who pay for orders. Each order gets an idempotency key before it is first sent, and keeps it in all
 * attempts, even after a crash: key and order are on the client's disk.
 */
import { counter, defineNode, gauge, isGood, isUnanswered, US_PER_MS } from '../../../kernel/index';
import type { Context, Ended, SentRequest, Shared, Status } from '../../../kernel/index';
import { drawKey } from '../../../patterns/idempotency/index';
import { backoffUs } from '../../../patterns/retrying/index';
import { backoffSettings } from '../../toolkit/params/backoff';
import { euros, lasting } from '../../wording/phrases';
import { requestAction } from '../../toolkit/request-action';
import { askable } from '../../toolkit/routing';
import { timeout } from '../../toolkit/traits/timeout';
import { callUsers, holdBackSurplus, MANUAL_USER, think } from '../../toolkit/traits/users';
import type { Payment, PaymentAnswer, PaymentMessages } from '../messages';
import { orderClientParams } from './params';

export type ClientContext = Context<typeof orderClientParams, PaymentMessages>;

/** An order that is not paid yet, as it is on the client's disk. */
type Order = Shared & {
  readonly payment: Payment;
  /** A repeated request will have a higher amount. */
  readonly changes: boolean;
  /** It was sent by hand, so no customer waits for it. */
  readonly isManual?: true;
};

/** The attempts to pay for an order. */
type Attempts = {
  request: number;
  user: number;
  startedAtUs: number;
  made: number;
  /** The wait before the last attempt. */
  waitedUs: number;
};

export type OrderClientState = {
  users: number;
  heldBack: number[];
  /** Attempts by order. */
  underway: Map<number, Attempts>;
  durable: { orders: Map<number, Order>; keysDrawn: number; lastManual: Payment | null };
};

/** The order of a call, and whether a second click caused the call. */
type CallData = { readonly order: number; readonly second: boolean };

/** Key of the policies of payments. */
const PAYMENT = 'payment';

/** After a restart, unpaid orders are tried again, each with its key. */
function onStart(ctx: ClientContext, state: OrderClientState): void {
  for (const [order, { isManual }] of state.durable.orders)
    begin(ctx, state, order, ctx.beginRequest(), isManual ? MANUAL_USER : state.users++);
  callUsers(ctx, state);
}

/** Number of customers in the ledger. */
const CUSTOMERS = 1000;
const PRICES = 80;
const SECOND_CLICK_US = 80 * US_PER_MS;

/** Creates an order. Its key is stored with it before it is sent. */
function buy(ctx: ClientContext, state: OrderClientState, user: number): void {
  const request = ctx.beginRequest();
  const { doubleRatio, changeRatio } = ctx.params;
  const payment = newPayment(ctx, state, request);
  const changes = changeRatio > 0 && ctx.uniform('changes') < changeRatio;
  state.durable.orders.set(request, { $shared: true, payment, changes });
  begin(ctx, state, request, request, user);
  if (doubleRatio > 0 && ctx.uniform('clicks') < doubleRatio)
    ctx.setTimer('second click', SECOND_CLICK_US, request);
}

function newPayment(ctx: ClientContext, state: OrderClientState, order: number): Payment {
  const customer = ctx.below('customers', CUSTOMERS);
  const cents = 100 * (10 + ctx.below('prices', PRICES));
  return { $shared: true, order, customer, cents, key: newKey(ctx, state) };
}

/** Sends a new payment, or repeats the last one that was sent by hand, with its key. */
function payByHand(ctx: ClientContext, state: OrderClientState, { operation }: SentRequest): string | null {
  const { durable, underway } = state;
  const repeated = operation === 'repeat' ? durable.lastManual : undefined;
  if (repeated === null) return 'There is no payment to repeat, so send one first.';
  if (repeated && underway.has(repeated.order))
    return 'The payment is still pending, so wait for its result.';
  const request = ctx.beginRequest();
  const payment = (durable.lastManual = repeated ?? newPayment(ctx, state, request));
  const { order, cents } = payment;
  ctx.explain?.(
    request,
    repeated ? 'same key' : 'pay',
    `It is ${euros(cents)} for order ${order}${repeated ? ' again, with the same' : ', with a new'} idempotency key.`,
  );
  durable.orders.set(order, { $shared: true, payment, changes: false, isManual: true });
  begin(ctx, state, order, request, MANUAL_USER);
  return null;
}

function newKey(ctx: ClientContext, { durable }: OrderClientState): string {
  durable.keysDrawn++;
  return drawKey(ctx.params.keyBits, () => ctx.uniform('keys'));
}

function begin(
  ctx: ClientContext,
  state: OrderClientState,
  order: number,
  request: number,
  user: number,
): void {
  state.underway.set(order, { request, user, startedAtUs: ctx.nowUs, made: 0, waitedUs: 0 });
  attempt(ctx, state, order);
}

function attempt(ctx: ClientContext, state: OrderClientState, order: number): void {
  const attempts = state.underway.get(order);
  if (attempts === undefined) return;
  if (++attempts.made > 1) ctx.count('retries');
  send(ctx, state, order, false);
  ctx.gauge('inFlight', state.underway.size);
}

const ONE_MORE_CENTS = 500;

/** The payment with the content of the current attempt. */
function paymentNow(ctx: ClientContext, state: OrderClientState, order: number): Payment | undefined {
  const found = state.durable.orders.get(order);
  if (found === undefined || (state.underway.get(order)?.made ?? 0) < 2) return found?.payment;
  const { payment, changes } = found;
  const cents = payment.cents + (changes ? ONE_MORE_CENTS : 0);
  return ctx.params.newKeyEachTime ? { ...payment, cents, key: newKey(ctx, state) } : { ...payment, cents };
}

function send(ctx: ClientContext, state: OrderClientState, order: number, second: boolean): void {
  const payment = paymentNow(ctx, state, order);
  const services = askable(ctx, ctx.params.to);
  const request = state.underway.get(order)?.request ?? 0;
  if (payment === undefined) return;
  const to = services.length > 1 ? services[ctx.below('services', services.length)] : services[0];
  const data: CallData = { order, second };
  ctx.call(to, 'payment', payment, { policies: PAYMENT, request, data });
}

function describeAnswer({ code, receipt }: PaymentAnswer): string {
  return receipt ? `a receipt for ${euros(receipt.cents)} for order ${receipt.order}` : `the status ${code}`;
}

function onOutcome(ctx: ClientContext, state: OrderClientState, end: Ended<PaymentMessages>): void {
  const { order, second } = end.data as CallData;
  const attempts = state.underway.get(order);
  if (attempts === undefined) return;
  const code = end.type === 'payment' ? (end.answer?.code ?? 504) : 504;
  if (end.type === 'payment' && end.answer)
    ctx.explain?.(attempts.request, String(code), `{${ctx.id}} gets ${describeAnswer(end.answer)}.`);
  if (isUnanswered(end)) ctx.count('unanswered');
  if (isGood(end.status)) finish(ctx, state, order, 'completed');
  else if (code === 400 || code === 422) finish(ctx, state, order, 'rejected');
  else if (second) return;
  else if (attempts.made >= ctx.params.attempts) finish(ctx, state, order, end.status);
  else {
    attempts.waitedUs = backoffUs(backoffSettings(ctx.params), attempts.made, attempts.waitedUs, () =>
      ctx.uniform('backoff'),
    );
    ctx.explain?.(
      attempts.request,
      'retry',
      `{${ctx.id}} has no receipt, so it retries in ${lasting(attempts.waitedUs)} with ${ctx.params.newKeyEachTime ? 'a new' : 'the same'} key.`,
    );
    ctx.setTimer('again', attempts.waitedUs, order);
  }
}

/** The customer has a receipt, or gives up. */
function finish(ctx: ClientContext, state: OrderClientState, order: number, status: Status): void {
  const { startedAtUs = ctx.nowUs, user = MANUAL_USER } = state.underway.get(order) ?? {};
  state.underway.delete(order);
  state.durable.orders.delete(order);
  ctx.endRequest(status, startedAtUs);
  ctx.gauge('inFlight', state.underway.size);
  think(ctx, state, user);
}

export const kind = defineNode({
  kind: 'order-client',
  title: 'Paying clients',
  isSource: true,
  params: orderClientParams,
  metrics: {
    inFlight: gauge('orders', 'orders that are not paid yet', 'less', 'disk'),
    unanswered: counter('attempts', 'attempts that timed out', 'less'),
    retries: counter('attempts', 'payment retries', 'less'),
  },
  traits: [timeout(PAYMENT)],
  disk: () => ({ orders: new Map(), keysDrawn: 0, lastManual: null }),
  state: (_ctx: ClientContext, durable): OrderClientState => ({
    users: 0,
    heldBack: [],
    underway: new Map(),
    durable,
  }),
  onStart,
  timers: {
    think: (ctx, state, { data }) => {
      if (!holdBackSurplus(ctx, state, Number(data))) buy(ctx, state, Number(data));
    },
    again: (ctx, state, { data }) => {
      attempt(ctx, state, Number(data));
    },
    'second click': (ctx, state, { data }) => {
      if (state.underway.has(Number(data))) send(ctx, state, Number(data), true);
    },
  },
  onOutcome,
  onParams: callUsers,
  actions: { request: requestAction(payByHand, () => ({ operations: ['pay', 'repeat'] })) },
  unaffectedBy: { skew: 'compares no clocks', slow: 'does no processing of its own' },
  roots: ['think'],
});
