/** A machine with one shard of each database that asks it. Accounts and prepared transactions are on its disk. */
import { counter, defineNodeKind, real } from '../../../kernel/index';
import type { Asked, Context, Received, Work } from '../../../kernel/index';
import { perform, type Change } from '../../../patterns/access-paths/index';
import type { CommitMessage } from '../../../patterns/two-phase-commit/index';
import { timeUs } from '../../serving/distribution-params';
import { SERVING } from '../../serving/step-words';
import { endService } from '../../serving/serving';
import {
  admit,
  busyMeter,
  createStation,
  probeStation,
  QUEUED,
  resizeStation,
  stationMetrics,
  takeWaiting,
  type Job,
  type Station,
} from '../../serving/station';
import { stationParams } from '../../serving/station-params';
import { untilBack } from '../absence';
import { STORE_SHARD } from '../kinds';
import type { ShardMessages } from '../messages';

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
type Request = Asked<ShardMessages>;

/** The accounts of one database. All begin with 0, and may be overdrawn. */
type Books = {
  balances: Map<number, number>;
  /** The changes of prepared transactions; null once they have ended here. */
  transactions: Map<number, readonly Change[] | null>;
  /** The newest transaction that was prepared, and those that were open then. The others are forgotten. */
  newest: number;
  open: number[];
};

export type StoreShardState = {
  station: Station<Request>;
  /** The last booking, for the promise. */
  latest: { number: number; database: string; request: number; amount: number } | null;
  durable: { books: Map<string, Books>; bookings: number };
};

function start(ctx: ShardContext, durable: StoreShardState['durable']): StoreShardState {
  return { station: createStation(ctx.params.workers), latest: null, durable };
}

function serving(ctx: ShardContext) {
  return ({ message }: Job<Request>, worker: number): void => {
    const { serviceTimeMs, rowTimeMs, serviceShape, serviceCv } = ctx.params;
    const rows = message.type === 'fetch' ? perform(message.body.read, message.body.family).rows : 1;
    const time = timeUs(serviceTimeMs + rows * rowTimeMs, serviceShape, serviceCv);
    ctx.work('serve', ctx.sample('service', time), worker);
  };
}

function onMessage(ctx: ShardContext, { station }: StoreShardState, message: Received<ShardMessages>): void {
  if (message.type === 'fetch' || message.type === 'change' || message.type === 'settle') {
    if (!admit(ctx, station, message, ctx.params.queueCapacity, serving(ctx))) ctx.reply(message, 'rejected');
  } else if (message.role !== 'note') ctx.reply(message, 'failed');
}

function onWork(ctx: ShardContext, state: StoreShardState, work: Work): void {
  const message = endService(ctx, state.station, work);
  if (message?.type === 'fetch') {
    const found = perform(message.body.read, message.body.family);
    ctx.count('rowsRead', found.rows);
    ctx.reply(message, 'completed', found);
  } else if (message?.type === 'change') {
    book(ctx, state, message, [message.body.change]);
    ctx.reply(message, 'completed', { ids: [], rows: 1 });
  } else if (message) ctx.reply(message, 'completed', { vote: settle(ctx, state, message) });
  takeWaiting(ctx, state.station, serving(ctx));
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

export const kind = defineNodeKind({
  kind: STORE_SHARD,
  title: 'Machine with shards',
  glyph: 'server',
  params,
  metrics: {
    ...stationMetrics,
    rowsRead: counter('rows', 'rows read for all databases', 'less'),
  },
  boot: (ctx) => start(ctx, { books: new Map(), bookings: 0 }),
  restart: (ctx, durable) => start(ctx, durable as StoreShardState['durable']),
  expects: { received: { fetch: 'read', change: 'change', settle: 'open' } },
  onMessage,
  onProbe: probeStation,
  onWork,
  onParams: (ctx, { station }) => {
    resizeStation(station, ctx.params.workers);
    takeWaiting(ctx, station, serving(ctx));
  },
  face: ({ station }, { workers }) => ({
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
  tells: {
    harm: [QUEUED],
    explains: ({ me, it }) => (me === it ? 'each database keeps a part of its data on {it}' : null),
    whileSlow: 'every query that needs it waits for it, and a query to all shards always needs it',
    untilBack,
  },
  unaffectedBy: { skew: 'compares no clocks', drift: 'has no timers' },
  steps: { events: SERVING },
});
