/**
 * Auto-recharge of prepaid accounts. A use reads the balance, charges the card when the balance is too low, and then
 * writes the balance. The charge and the write are no transaction.
 */
import { counter, isAnswered, type Asked, type Ended, type Shared, withHarm } from '../../../kernel/index';
import { clientFields } from '../../toolkit/client-fields';
import { outcomeOfCalls } from '../../toolkit/outcomes';
import type { PaymentMessages } from '../messages';
import type { PaymentServiceState, ServiceContext } from './index';

/** Key of the policies of calls to a ledger. */
export const LEDGER = 'ledger';
export const USE_CENTS = 100;
export const RECHARGE_CENTS = 1000;

/** The service's own record of an account. */
export type Account = Shared & {
  /** The balance that was last written. */
  readonly cents: number;
  /** The card has been charged since then. */
  readonly isOwed: boolean;
  /** The numbers of all charges and of the wrong ones, and the last few. */
  readonly charges: number;
  readonly wrong: number;
  readonly last: readonly { readonly atUs: number; readonly isWrong: boolean }[];
};

export type Books = Map<number, Account>;

type Use = Asked<PaymentMessages, 'write'>;

const NEW_ACCOUNT: Account = { $shared: true, cents: 0, isOwed: false, charges: 0, wrong: 0, last: [] };
const LAST_KEPT = 4;
/** More than there are, so that no two accounts share an order. */
const ACCOUNTS = 10_000_000;

export const rechargeMetrics = {
  usesBilled: counter('uses', 'uses of prepaid accounts that were taken from their balance', 'more'),
  wrongCharges: withHarm(
    counter('charges', 'recharges of prepaid accounts whose owners had paid enough already', 'less'),
    {
      to: 'data',
      one: 'prepaid account was charged without need',
      many: 'prepaid accounts were charged without need',
      stays: true,
    },
  ),
};

const accountOf = (use: Use): number => clientFields(use).key ?? 0;
const serving = (use: Use) => ({ policies: LEDGER, serving: use, data: use });

export function beginUse(ctx: ServiceContext, use: Use): void {
  if (ctx.params.bills) ctx.call(ctx.params.balances, 'balance', { account: accountOf(use) }, serving(use));
  else ctx.reply(use, 'rejected');
}

function adjust(ctx: ServiceContext, use: Use, cents: number): void {
  ctx.call(ctx.params.balances, 'adjust', { account: accountOf(use), cents }, serving(use));
}

const hasPaid = ({ isOwed, cents }: Account): boolean => isOwed || cents >= USE_CENTS;

/** A wrong charge repeats the order of the last right one, so that the ledger counts it too. */
function recharge(ctx: ServiceContext, use: Use, account: Account): void {
  const customer = accountOf(use);
  const order = ACCOUNTS * (account.charges - account.wrong + Number(!hasPaid(account))) + customer;
  const payment = { $shared: true, order, customer, cents: RECHARGE_CENTS, key: '' } as const;
  ctx.call(ctx.params.ledger, 'charge', { $shared: true, payment, keyRules: null }, serving(use));
}

function withCharge(ctx: ServiceContext, before: Account): Account {
  const isWrong = hasPaid(before);
  if (isWrong) ctx.count('wrongCharges');
  const last = [...before.last, { atUs: ctx.nowUs, isWrong }].slice(-LAST_KEPT);
  return {
    ...before,
    isOwed: true,
    charges: before.charges + 1,
    wrong: before.wrong + Number(isWrong),
    last,
  };
}

/** Takes the next step of a use. @returns whether the call belonged to one */
export function continueUse(ctx: ServiceContext, books: Books, end: Ended<PaymentMessages>): boolean {
  const use = end.data as Use | null;
  if (use?.type !== 'write') return false;
  const account = accountOf(use);
  const before = books.get(account) ?? NEW_ACCOUNT;
  if (!isAnswered(end)) ctx.reply(use, 'failed');
  else if (end.type === 'balance') {
    if (end.answer.cents >= USE_CENTS) adjust(ctx, use, -USE_CENTS);
    else if (ctx.params.failsSafe && !end.answer.isSound) ctx.reply(use, 'rejected');
    else recharge(ctx, use, before);
  } else if (end.type === 'charge') {
    books.set(account, withCharge(ctx, before));
    adjust(ctx, use, RECHARGE_CENTS - USE_CENTS);
  } else if (end.type === 'adjust') {
    books.set(account, { ...before, cents: end.answer.cents, isOwed: false });
    ctx.count('usesBilled');
    ctx.reply(use, 'completed', null);
  }
  return true;
}

export const restoreBalances = {
  title: 'Restore the balances',
  help: 'Loads the last written balances from the service’s records into the ledger. Later charges count as refunded.',
  offered: ({ balances }: { balances: string }) => balances !== '',
  outcome: outcomeOfCalls,
  run(ctx: ServiceContext, { durable: { books } }: PaymentServiceState): null {
    for (const [id, account] of books) books.set(id, { ...account, isOwed: false });
    const balances = [...books].map(([id, { cents }]) => [id, cents] as const);
    ctx.call(ctx.params.balances, 'load', { balances }, { policies: LEDGER, control: true });
    return null;
  },
};
