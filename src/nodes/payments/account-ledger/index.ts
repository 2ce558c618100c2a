/**
 * An account ledger: charges customers, one entry after the other. On request it stores the idempotency key of a
 * payment in the same transaction as the charge. A crash loses waiting requests, but no written entry.
 */
import {
  counter,
  defineNode,
  gauge,
  real,
  US_PER_MS,
  type Context,
  type Plain,
  withHarm,
} from '../../../kernel/index';
import { checkKey, createKeyStore, saveResponse } from '../../../patterns/idempotency/index';
import { counted, euros } from '../../wording/phrases';
import { createStation } from '../../toolkit/station';
import { stationParams } from '../../toolkit/params/station';
import { serviceUs, spanCalled, workerPool } from '../../toolkit/traits/worker-pool';
import { follow, followNone } from '../followed-key';
import type { ChargeAnswer, ChargeBody, Payment, PaymentMessages, Receipt } from '../messages';
import { fingerprintOf } from '../paying';
import { ACCOUNT_LEDGER } from '../kinds';
import { balanceParams, makeWritable, openingBalances, restartBalances, serveBalance } from './balances';
import type { AccountLedgerState, LedgerRequest } from './state';

const ledgerParams = {
  ...stationParams,
  workers: { ...stationParams.workers, default: 4 },
  queueCapacity: { ...stationParams.queueCapacity, default: 100 },
  serviceTimeMs: { ...stationParams.serviceTimeMs, default: 20 },
  keyTimeMs: real({
    title: 'Key time',
    help: 'Additional time that a transaction holds its worker to check and store an idempotency key.',
    unit: 'ms',
    min: 0,
    max: 60_000,
    default: 10,
  }),
  ...balanceParams,
};

export type LedgerContext = Context<typeof ledgerParams, PaymentMessages>;

function onStart(ctx: LedgerContext, state: AccountLedgerState, isRestart: boolean): void {
  if (!isRestart) return;
  ctx.gauge('keysKept', state.durable.keys.records.size);
  restartBalances(ctx, state);
}

function describeCharge(
  id: string,
  { durable }: AccountLedgerState,
  { receipt, repeated }: ChargeAnswer,
): [label: string, says: string] {
  if (receipt === null)
    return ['rejected', `{${id}} knows this key from a different payment, and charges nothing.`];
  if (repeated)
    return [
      'duplicate',
      `{${id}} knows this idempotency key: it returns the stored receipt, and charges nothing.`,
    ];
  const times = durable.orders.get(receipt.order)?.times ?? 1;
  const charges = `{${id}} charges ${euros(receipt.cents)} for order ${receipt.order}`;
  return times > 1
    ? ['charged again', `${charges} again: it is now paid ${times} times.`]
    : ['charged', `${charges}.`];
}

function transactionUs(ctx: LedgerContext, message: LedgerRequest): number {
  const hasKey = message.type === 'charge' && message.body.keyRules !== null;
  return serviceUs(ctx) + (hasKey ? ctx.params.keyTimeMs * US_PER_MS : 0);
}

/** A transaction takes effect at one moment, the end of the work. */
function transact(ctx: LedgerContext, state: AccountLedgerState, message: LedgerRequest): void {
  if (message.type !== 'charge') {
    serveBalance(ctx, state, message);
    return;
  }
  const answer = chargeOnce(ctx, state, message.body);
  ctx.explain?.(message.request, ...describeCharge(ctx.id, state, answer));
  if (message.body.keyRules !== null) {
    const { keys } = state.durable;
    if (answer.repeated) ctx.count('repeatsKeptOut');
    else if (answer.receipt !== null) ctx.gauge('keysKept', keys.records.size);
    follow(state.followed, keys, ctx.nowUs);
  }
  ctx.reply(message, answer.receipt === null ? 'rejected' : 'completed', answer);
}

/**
 * One transaction checks the key, charges and stores the receipt, so a crash cannot leave a charge without its key.
 * @shown handles a payment for order {request.payment.order}
 * @value keyRules: keys are on
 * @value fingerprint: #{$.toString(16).slice(0, 6)}
 * @value verdict: {$.action}
 * @value rejected: rejected
 * @value receipt: receipt {$.number}
 * @value charged, replayed: receipt {$.receipt.number}
 * @decides verdict.action !== 'process'
 */
// prettier-ignore
function chargeOnce(
  ctx: LedgerContext, ledger: AccountLedgerState, request: ChargeBody,
): ChargeAnswer {
  const { payment, keyRules } = request;
  // Null turns keys off. Then a retry looks like a new payment.
  if (keyRules === null) return charged(charge(ctx, ledger, payment));

  const { keys } = ledger.durable;
  const { key } = payment;
  const fingerprint = fingerprintOf(payment);
  // Keys expire by this node's own clock, which may be skewed.
  const nowUs = ctx.clockUs();
  // A transaction is atomic, so its key needs no lock.
  const rules = { ...keyRules, locks: false };
  const verdict = checkKey(keys, rules, key, fingerprint, nowUs);
  if (verdict.action === 'replay') return replayed(verdict.response);
  // The key was used for a payment with another payload.
  if (verdict.action !== 'process') return rejected();

  const receipt = charge(ctx, ledger, payment);
  saveResponse(keys, key, fingerprint, receipt, nowUs);
  return charged(receipt);
}

function charged(receipt: Receipt): ChargeAnswer {
  return { $shared: true, receipt, repeated: false };
}

function replayed(receipt: Plain): ChargeAnswer {
  return { $shared: true, receipt: receipt as Receipt, repeated: true };
}

function rejected(): ChargeAnswer {
  return { $shared: true, receipt: null, repeated: false };
}

function charge(ctx: LedgerContext, state: AccountLedgerState, payment: Payment): Receipt {
  const { order, customer, cents } = payment;
  const { durable } = state;
  const before = durable.orders.get(order);
  const times = (before?.times ?? 0) + 1;
  state.latest = { $shared: true, order, times, cents: [...(before?.cents ?? []), cents] };
  durable.orders.set(order, state.latest);
  durable.accounts.set(customer, (durable.accounts.get(customer) ?? 0) + cents);
  ctx.count('charges');
  if (times === 1) ctx.count('ordersCharged');
  else {
    durable.tooMany++;
    durable.tooManyCents += cents;
    ctx.count('chargedAgain');
    ctx.log(`order ${order} has been charged ${counted(times, 'time')}`, { detail: true });
  }
  return { $shared: true, number: ++durable.entries, order, cents };
}

export const kind = defineNode({
  kind: ACCOUNT_LEDGER,
  title: 'Account ledger',
  params: ledgerParams,
  metrics: {
    charges: counter('charges', 'charges, including duplicate ones'),
    ordersCharged: counter('orders', 'orders charged for the first time', 'more'),
    chargedAgain: withHarm(counter('charges', 'duplicate charges of the same order', 'less'), {
      to: 'data',
      one: 'charge was made twice',
      many: 'charges were made twice',
      because: 'a retry repeated a payment that had succeeded',
      stays: true,
    }),
    repeatsKeptOut: counter('payments', 'payments with a known key, served without a new charge'),
    keysKept: gauge('keys', 'idempotency keys stored', 'neither', 'disk'),
  },
  traits: [
    workerPool(['charge', 'balance', 'adjust', 'load'], transact, {
      work: 'transaction',
      durationUs: transactionUs,
      spans: spanCalled('transaction'),
    }),
  ],
  disk: (ctx) => ({
    balances: openingBalances(ctx.params.prepaidAccounts),
    orders: new Map(),
    accounts: new Map(),
    entries: 0,
    tooMany: 0,
    tooManyCents: 0,
    keys: createKeyStore(),
  }),
  state: (_ctx: LedgerContext, durable): AccountLedgerState => ({
    station: createStation(),
    isReadOnly: false,
    latest: null,
    followed: followNone(),
    durable,
  }),
  onStart,
  actions: { makeWritable },
});
