/** The balances of prepaid accounts, and what a wrong configuration does to them at a restart. */
import { int, onOff, type Context } from '../../../kernel/index';
import type { PaymentMessages } from '../messages';
import type { AccountLedgerState, LedgerRequest } from './state';

export const balanceParams = {
  prepaidAccounts: int({
    title: 'Prepaid accounts',
    help: 'Number of accounts that have a balance at the start, of €1 to €9.',
    unit: '',
    min: 0,
    max: 1000,
    default: 0,
    restarts: true,
  }),
  restartsEmpty: onOff({
    title: 'Restart empty',
    help: 'At a restart the ledger does not find its saved prepaid balances.',
    default: false,
  }),
  restartsReadOnly: onOff({
    title: 'Restart read-only',
    help: 'After a restart the ledger rejects changes to a prepaid balance, until it is made writable.',
    default: false,
  }),
};

type BalanceContext = Context<typeof balanceParams, PaymentMessages>;

/** They differ, so that the accounts do not all run empty at once. */
export function openingBalances(accounts: number): Map<number, number> {
  return new Map(Array.from({ length: accounts }, (_, account) => [account, 100 + 200 * (account % 5)]));
}

export function restartBalances({ params }: BalanceContext, state: AccountLedgerState): void {
  if (params.restartsEmpty) state.durable.balances.clear();
  state.isReadOnly = params.restartsReadOnly;
}

/** A load is the work of an operator, so a read-only ledger takes it too. */
export function serveBalance(
  ctx: BalanceContext,
  { durable: { balances }, isReadOnly }: AccountLedgerState,
  message: Exclude<LedgerRequest, { type: 'charge' }>,
): void {
  // An autoscaler or a planner asks for a server's load with a message of the same name and no body.
  if ((message.body as unknown) === null) ctx.reply(message, 'rejected');
  else if (message.type === 'load') {
    for (const [account, cents] of message.body.balances) balances.set(account, cents);
    ctx.reply(message, 'completed', null);
  } else if (message.type === 'adjust' && isReadOnly) ctx.reply(message, 'rejected');
  else {
    const { account } = message.body;
    const cents = (balances.get(account) ?? 0) + (message.type === 'adjust' ? message.body.cents : 0);
    if (message.type === 'adjust') balances.set(account, cents);
    ctx.reply(message, 'completed', { cents, isSound: balances.has(account) && !isReadOnly });
  }
}

export const makeWritable = {
  title: 'Make writable',
  help: 'The ledger changes prepaid balances again.',
  offered: ({ restartsReadOnly }: { restartsReadOnly: boolean }) => restartsReadOnly,
  refuse: ({ isReadOnly }: AccountLedgerState) => (isReadOnly ? null : 'It is writable already.'),
  run(_ctx: unknown, state: AccountLedgerState): null {
    state.isReadOnly = false;
    return null;
  },
};
