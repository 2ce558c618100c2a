/** A machine that hosts one shard of each database that uses it. Accounts and prepared transactions are on disk. */
import { counter, defineNode, int, real, US_PER_MS, type Asked, type Context } from '../../../kernel/index';
import { createPosts, insertPost, pagesOf, perform, readPosts } from '../../../patterns/access-paths/index';
import type { Change, FoundRows, Posts } from '../../../patterns/access-paths/index';
import type { CommitMessage } from '../../../patterns/two-phase-commit/index';
import { createStation } from '../../toolkit/station';
import { stationParams } from '../../toolkit/params/station';
import { serviceUs, workerPool } from '../../toolkit/traits/worker-pool';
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
  pageTimeMs: real({
    title: 'Time per page',
    help: 'What each page adds to the service time that is visited to find a record, or to update a record or an index.',
    unit: 'ms',
    min: 0,
    max: 1000,
    default: 0.5,
  }),
  refreshMs: int({
    title: 'Refresh interval',
    help: 'How often new posts enter the inverted index of a search engine. With 0 they do at once.',
    unit: 'ms',
    min: 0,
    max: 600_000,
    default: 1000,
    logScale: true,
  }),
};

type ShardContext = Context<typeof params, ShardMessages>;

function postsOf({ durable }: StoreShardState, { from, body }: Asked<ShardMessages, 'posts'>): Posts {
  const posts = durable.posts.get(from) ?? createPosts(body.share, body.family === 'search');
  durable.posts.set(from, posts);
  return posts;
}

/** What a request reads; null for a write. */
function read(ctx: ShardContext, state: StoreShardState, message: Request): FoundRows | null {
  if (message.type === 'fetch') return perform(message.body.read, message.body.family);
  if (message.type !== 'posts' || message.body.query.op === 'insert') return null;
  return readPosts(postsOf(state, message), message.body.query, ctx.nowUs);
}

function pagesVisited(message: Request, found: FoundRows | null): number {
  if (message.type === 'put') return message.body.pages;
  return message.type === 'fetch' && found ? pagesOf(message.body.read, found, message.body.family) : 1;
}

function durationUs(ctx: ShardContext, message: Request, state: StoreShardState): number {
  const { serviceTimeMs, rowTimeMs, pageTimeMs } = ctx.params;
  const found = read(ctx, state, message);
  const pagesMs = pagesVisited(message, found) * pageTimeMs;
  return serviceUs(ctx, serviceTimeMs + (found?.rows ?? 1) * rowTimeMs + pagesMs);
}

function answer(ctx: ShardContext, state: StoreShardState, message: Request): void {
  const found = read(ctx, state, message);
  if (found) {
    ctx.count('rowsRead', found.rows);
    ctx.reply(message, 'completed', found);
  } else if (message.type === 'change') {
    book(ctx, state, message, [message.body.change]);
    ctx.reply(message, 'completed', { ids: [], rows: 1 });
  } else if (message.type === 'posts' && message.body.query.op === 'insert') {
    insertPost(postsOf(state, message), message.body.query.post, ctx.nowUs, ctx.params.refreshMs * US_PER_MS);
    ctx.reply(message, 'completed', { ids: [], rows: 1 });
  } else if (message.type === 'put') ctx.reply(message, 'completed', { ids: [], rows: 1 });
  else if (message.type === 'settle') ctx.reply(message, 'completed', { vote: settle(ctx, state, message) });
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
  params,
  metrics: {
    rowsRead: counter('rows', 'rows read for all databases', 'less'),
  },
  traits: [workerPool(['fetch', 'change', 'put', 'posts', 'settle'], answer, { durationUs })],
  disk: () => ({ books: new Map(), bookings: 0, posts: new Map() }),
  state: (_ctx, durable) => ({
    station: createStation(),
    latest: null,
    durable,
  }),
  expects: { received: { fetch: 'read', change: 'change', put: 'pages', posts: 'share', settle: 'open' } },
  unaffectedBy: { skew: 'compares no clocks', drift: 'has no timers' },
});
