/** A machine that hosts one shard of each database that uses it. Accounts and prepared transactions are on disk. */
import { counter, defineNode, real, type Asked, type Context } from '../../../kernel/index';
import { perform, type Change } from '../../../patterns/access-paths/index';
import type { CommitMessage } from '../../../patterns/two-phase-commit/index';
import { busyMeter, createStation, QUEUED } from '../../serving/station';
import { stationParams } from '../../serving/station-params';
import { serviceUs, workerPool } from '../../serving/traits/worker-pool';
import { untilBack } from '../absence';
import { STORE_SHARD } from '../kinds';
import type { ShardMessages } from '../messages';
import type { StoreShardState, Request, Books } from './state';

const params = {
  ...stationParams,
  rowTimeMs: real({
    title: 'Time per row',
    help: 'What each row that is read adds to the service time.',
    unit: 'ms',
    min: 0,
    max: 1000,
    default: 0.05,
  }),
};

type ShardContext = Context<typeof params, ShardMessages>;

function durationUs(ctx: ShardContext, message: Request): number {
  const rows = message.type === 'fetch' ? perform(message.body.read, message.body.family).rows : 1;
  return serviceUs(ctx, ctx.params.serviceTimeMs + rows * ctx.params.rowTimeMs);
}

function answer(ctx: ShardContext, state: StoreShardState, message: Request): void {
  if (message.type === 'fetch') {
    const found = perform(message.body.read, message.body.family);
    ctx.count('rowsRead', found.rows);
    ctx.reply(message, 'completed', found);
  } else if (message.type === 'change') {
    book(ctx, state, message, [message.body.change]);
    ctx.reply(message, 'completed', { ids: [], rows: 1 });
  } else ctx.reply(message, 'completed', { vote: settle(ctx, state, message) });
}

function booksOf({ durable }: StoreShardState, database: string): Books {
  const books: Books = durable.books.get(database) ?? {
    balances: new Map(),
    transactions: new Map(),
    newest: 0,
    open: [],
  };
  durable.books.set(database, books);
  return books;
}

function book(ctx: ShardContext, state: StoreShardState, message: Request, changes: readonly Change[]): void {
  const { from: database, request } = message;
  const { balances } = booksOf(state, database);
  for (const { account, amount } of changes) balances.set(account, (balances.get(account) ?? 0) + amount);
  const amount = changes.reduce((sum, change) => sum + change.amount, 0);
  state.latest = { number: ++state.durable.bookings, database, request, amount };
  ctx.stateChanged();
}

/** The part of a participant. Additions do not conflict, so it needs no locks. */
function settle(
  ctx: ShardContext,
  state: StoreShardState,
  message: Asked<ShardMessages, 'settle'>,
): CommitMessage {
  const { transaction, says, changes, open } = message.body;
  const books = booksOf(state, message.from);
  const { transactions } = books;
  if (says !== 'prepare') {
    const own = transactions.get(transaction);
    if (own && says === 'commit') book(ctx, state, message, own);
    if (own) transactions.set(transaction, null);
    return 'done';
  }
  if (transaction > books.newest) {
    Object.assign(books, { newest: transaction, open: [...open] });
    for (const id of transactions.keys()) if (!open.includes(id)) transactions.delete(id);
  }
  // A copy of this message that comes after the commit must not prepare the transaction again.
  if (!books.open.includes(transaction) || transactions.get(transaction) === null) return 'no';
  transactions.set(
    transaction,
    changes.map((change) => ({ ...change })),
  );
  return 'yes';
}

export const kind = defineNode<typeof params, StoreShardState, ShardMessages>({
  kind: STORE_SHARD,
  title: 'Shard server',
  glyph: 'server',
  params,
  metrics: {
    rowsRead: counter('rows', 'rows read for all databases', 'less'),
  },
  traits: [workerPool(['fetch', 'change', 'settle'], answer, { durationUs })],
  disk: () => ({ books: new Map(), bookings: 0 }),
  state: (_ctx, durable) => ({
    station: createStation(),
    latest: null,
    durable,
  }),
  expects: { received: { fetch: 'read', change: 'change', settle: 'open' } },
  summary: ({ station }, { workers }) => ({
    headline: { value: { metric: 'rowsRead', stat: 'rate' }, unit: 'rows/s', help: 'rows read per second' },
    meters: [busyMeter(station, workers)],
  }),
  inspect: ({ durable }) =>
    Object.fromEntries(
      [...durable.books].map(([database, { balances, transactions }]) => [
        database,
        {
          sumOfAccounts: [...balances.values()].reduce((sum, one) => sum + one, 0),
          prepared: [...transactions.values()].filter(Boolean).length,
        },
      ]),
    ),
  narration: {
    impact: [QUEUED],
    explains: ({ me, it }) => (me === it ? 'each database keeps a part of its data on {it}' : null),
    untilBack,
  },
  unaffectedBy: { skew: 'compares no clocks', drift: 'has no timers' },
});
