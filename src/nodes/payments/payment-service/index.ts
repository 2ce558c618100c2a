/**
 * A payment service: validates a payment, asks the ledger to charge it, and responds to the client. It detects
 * duplicates by their idempotency key. Where that key is stored decides what a lost response or a crash can cause.
 */
import { counter, defineNode, gauge, isGood, US_PER_MS, US_PER_S, withHarm } from '../../../kernel/index';
import type { Context, Ended, Received, Shared, Status, Unaffected } from '../../../kernel/index';
import {
  checkKey,
  createKeyStore,
  saveResponse,
  leaveInDoubt,
  recover,
  release,
  type KeyRules,
  type KeyStore,
} from '../../../patterns/idempotency/index';
import { counted } from '../../wording/phrases';
import { timeout } from '../../toolkit/traits/timeout';
import { follow, followNone, type FollowedKey } from '../followed-key';
import type {
  ChargeBody,
  PaymentAnswer,
  PaymentCode,
  PaymentMessages,
  PaymentRequest,
  Receipt,
} from '../messages';
import { fingerprintOf } from '../paying';
import { paymentServiceParams } from './params';
import { beginUse, continueUse, LEDGER, rechargeMetrics, restoreBalances, type Books } from './recharging';

export type ServiceContext = Context<typeof paymentServiceParams, PaymentMessages>;

export type PaymentServiceState = {
  /** Number of payments that are being processed. */
  underway: number;
  /** Keys that a crash loses: all keys, or only those in flight when the ledger stores the others. */
  memory: KeyStore;
  followed: FollowedKey;
  note: string;
  durable: { keys: KeyStore; books: Books };
};

/** A charged payment whose key is being written. */
type Charged = Shared & {
  readonly message: PaymentRequest;
  readonly receipt: Receipt;
};

function onStart(ctx: ServiceContext, state: PaymentServiceState, isRestart: boolean): void {
  if (!isRestart || ctx.params.keys !== 'disk') return;
  const open = recover(state.durable.keys, ctx.params.doubt);
  if (open > 0) say(ctx, state, `${counted(open, 'payment')} in doubt after the crash`);
  showKeys(ctx, state);
}

function say(ctx: ServiceContext, state: PaymentServiceState, text: string): void {
  state.note = text;
  ctx.log(text);
}

export function storeOf(
  { params }: Pick<ServiceContext, 'params'>,
  { durable, memory }: PaymentServiceState,
): KeyStore {
  return params.keys === 'disk' ? durable.keys : memory;
}

function rulesOf({ locks, compares, ttlSec }: ServiceContext['params']): KeyRules {
  return { locks, checksFingerprint: compares, ttlUs: ttlSec * US_PER_S };
}

/** Updates the display after a change of a key. */
function showKeys(ctx: ServiceContext, state: PaymentServiceState): void {
  const store = storeOf(ctx, state);
  if (ctx.params.keys !== 'ledger') follow(state.followed, store, ctx.nowUs);
  ctx.gauge('keysKept', store.records.size);
}

function onMessage(
  ctx: ServiceContext,
  state: PaymentServiceState,
  message: Received<PaymentMessages>,
): void {
  if (message.type === 'write' && ctx.params.balances !== '') {
    beginUse(ctx, message);
    return;
  }
  if (message.type !== 'payment') {
    if (message.role !== 'note') ctx.reply(message, 'failed');
    return;
  }
  ctx.gauge('underway', ++state.underway);
  // With keys on disk, all operations on a key happen at the end of the disk access.
  if (ctx.params.keys === 'disk') doWork(ctx, 'looking the key up', ctx.params.diskTimeMs, message);
  else lookUp(ctx, state, message);
}

function doWork(ctx: ServiceContext, name: string, takesMs: number, data: PaymentRequest | Charged): void {
  ctx.work(name, takesMs * US_PER_MS, data);
}

/** Looks the key up and locks it in one step. The payment is checked after that. */
function lookUp(ctx: ServiceContext, state: PaymentServiceState, message: PaymentRequest): void {
  if (ctx.params.keys === 'none')
    ctx.explain?.(
      message.request,
      'no keys',
      `{${ctx.id}} ignores idempotency keys, so it treats every payment as new.`,
    );
  else if (!isNew(ctx, state, message)) return;
  doWork(ctx, 'checking', ctx.params.checkTimeMs, message);
}

/** The label and the explanation of each result of a key check. */
const KEY_CHECKS = {
  process: ['new key', 'has no record of this idempotency key, so it processes the payment'],
  delegate: ['key passed on', 'leaves the check of the idempotency key to the ledger'],
  conflict: ['409', 'has an unfinished payment with this key, so it responds 409: retry later'],
  mismatch: ['422', 'knows this key from a different payment, so it responds 422'],
  replay: ['duplicate', 'knows this idempotency key, so it does not charge again'],
} as const;

/** Tells whether a payment must be processed. Other payments are answered here. */
function isNew(ctx: ServiceContext, state: PaymentServiceState, message: PaymentRequest): boolean {
  const payment = message.body;
  const store = storeOf(ctx, state);
  const verdict = checkKey(store, rulesOf(ctx.params), payment.key, fingerprintOf(payment), ctx.clockUs());
  showKeys(ctx, state);
  const [label, says] =
    KEY_CHECKS[verdict.action === 'process' && ctx.params.keys === 'ledger' ? 'delegate' : verdict.action];
  ctx.explain?.(message.request, label, `{${ctx.id}} ${says}.`);
  if (verdict.action === 'conflict') answer(ctx, state, message, 409);
  else if (verdict.action === 'mismatch') answer(ctx, state, message, 422);
  else if (verdict.action === 'replay') answerRepeat(ctx, state, message, verdict.response as Receipt | null);
  return verdict.action === 'process';
}

function charge(ctx: ServiceContext, message: PaymentRequest): void {
  const { keys, ledger } = ctx.params;
  const keyRules = keys === 'ledger' ? rulesOf(ctx.params) : null;
  const body: ChargeBody = { $shared: true, payment: message.body, keyRules };
  const data = message;
  ctx.call(ledger, 'charge', body, { policies: LEDGER, serving: message, data });
}

/** The ledger has answered, or has not. */
function onOutcome(ctx: ServiceContext, state: PaymentServiceState, end: Ended<PaymentMessages>): void {
  if (continueUse(ctx, state.durable.books, end) || end.type !== 'charge') return;
  const message = end.data as PaymentRequest;
  const { key } = message.body;
  const { keys, doubt, diskTimeMs } = ctx.params;
  const charged = end.answer;
  if (isGood(end.status) && charged?.receipt) {
    const { receipt, repeated } = charged;
    if (keys === 'disk') {
      doWork(ctx, 'writing the key', diskTimeMs, { $shared: true, message, receipt });
    } else if (repeated) {
      release(state.memory, key);
      answerRepeat(ctx, state, message, receipt);
    } else remember(ctx, state, message, receipt);
    return;
  }
  const refused = end.status === 'rejected' && end.by === '';
  const store = storeOf(ctx, state);
  if (!refused)
    ctx.explain?.(
      message.request,
      'in doubt',
      `{${ctx.id}} does not know whether {${end.to}} has charged the payment.`,
    );
  // When the ledger stores the keys there is no doubt, because the next attempt shows the outcome.
  if (refused || keys === 'ledger') release(store, key);
  else leaveInDoubt(store, key, doubt);
  showKeys(ctx, state);
  answer(ctx, state, message, !refused ? 504 : charged === null ? 503 : 422);
}

/** The payment has been charged. Its key is marked as done, and the client gets its answer. */
function remember(
  ctx: ServiceContext,
  state: PaymentServiceState,
  message: PaymentRequest,
  receipt: Receipt,
): void {
  const { keys } = ctx.params;
  const payment = message.body;
  if (keys === 'ledger') release(state.memory, payment.key);
  else if (keys !== 'none') {
    const kept = receipt;
    saveResponse(storeOf(ctx, state), payment.key, fingerprintOf(payment), kept, ctx.clockUs());
  }
  showKeys(ctx, state);
  answer(ctx, state, message, 200, receipt);
}

/** Answers a repeated payment. @param receipt null when it is unknown whether the payment was charged */
function answerRepeat(
  ctx: ServiceContext,
  state: PaymentServiceState,
  message: PaymentRequest,
  receipt: Receipt | null,
): void {
  const { order, cents } = message.body;
  ctx.count('repeats');
  state.note = `Order ${order} arrived again: ${ctx.params.refusesRepeats ? 'rejected as a duplicate' : 'stored response replayed'}`;
  if (ctx.params.refusesRepeats) answer(ctx, state, message, 400);
  else answer(ctx, state, message, 200, receipt ?? { $shared: true, number: 0, order, cents });
}

const STATUS_OF: Readonly<Record<PaymentCode, Status>> = {
  200: 'completed',
  400: 'rejected',
  409: 'rejected',
  422: 'rejected',
  503: 'rejected',
  504: 'failed',
};

function answer(
  ctx: ServiceContext,
  state: PaymentServiceState,
  message: PaymentRequest,
  code: PaymentCode,
  receipt: Receipt | null = null,
): void {
  if (code === 409) ctx.count('conflicts');
  if (code === 422) ctx.count('mismatches');
  ctx.gauge('underway', --state.underway);
  const body: PaymentAnswer = { $shared: true, code, key: message.body.key, receipt };
  ctx.reply(message, STATUS_OF[code], body);
}

const WITHOUT_CLOCK: Readonly<Record<ServiceContext['params']['keys'], Unaffected>> = {
  none: { skew: 'stores no keys that could expire' },
  memory: {},
  disk: {},
  ledger: { skew: 'uses the clock of the ledger for the age of keys' },
};

export const kind = defineNode({
  kind: 'payment-service',
  title: 'Payment service',
  params: paymentServiceParams,
  metrics: {
    underway: gauge('payments', 'payments in progress', 'less', 'memory'),
    keysKept: gauge('keys', 'idempotency keys stored in the service', 'neither', ({ keys }) =>
      keys === 'disk' ? 'disk' : 'memory',
    ),
    repeats: withHarm(counter('payments', 'duplicate payments recognised by their key'), {
      to: 'capacity',
      one: 'retry was recognised by its key and not charged again',
      many: 'retries were recognised by their key and not charged again',
    }),
    conflicts: counter(
      'payments',
      'payments rejected for now because another payment with the same key was in progress (409)',
    ),
    mismatches: counter(
      'payments',
      'payments rejected because their key belongs to a different payment (422)',
      'less',
    ),
    ...rechargeMetrics,
  },
  traits: [timeout(LEDGER, 'ledgerTimeoutMs')],
  disk: () => ({ keys: createKeyStore(), books: new Map() }),
  state: (_ctx: ServiceContext, durable): PaymentServiceState => ({
    underway: 0,
    memory: createKeyStore(),
    followed: followNone(),
    note: '',
    durable,
  }),
  onStart,
  onMessage,
  works: {
    'looking the key up': (ctx, state, { data }) => {
      lookUp(ctx, state, data as PaymentRequest);
    },
    checking: (ctx, _state, { data }) => {
      charge(ctx, data as PaymentRequest);
    },
    'writing the key': (ctx, state, { data }) => {
      const { message, receipt } = data as Charged;
      remember(ctx, state, message, receipt);
    },
  },
  onOutcome,
  actions: { restoreBalances },
  scaling: { noun: 'server' },
  unaffectedBy: ({ keys }) => WITHOUT_CLOCK[keys],
});
