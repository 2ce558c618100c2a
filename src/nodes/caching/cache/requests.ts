/** The requests that a cache serves, and the answers of its database. */
import { isAnswered, isGood, US_PER_MS } from '../../../kernel/index';
import type { Asked, CallEnd, Ended, Questions } from '../../../kernel/index';
import { lease, peek, remove, store, type CacheKey, type StoreResult } from '../../../patterns/cache/index';
import { board, land, lock, unlock } from '../../../patterns/cache-refresh/index';
import {
  addWrite,
  dropWrites,
  isDueForRefresh,
  letIn,
  settle,
  unflushed,
  type DatabaseRequest,
  type StepEnd,
} from '../../../patterns/caching-strategies/index';
import type {
  CacheMessages,
  CacheRequest,
  GetAnswer,
  PlainWrite,
  ReadAnswer,
  ThroughRequest,
} from '../messages';
import { keep, whoLoads } from './refreshing';
import { randomOf, countEvicted, DATABASE, find, type CacheContext, type CacheNodeState } from './state';
import { replicateKey } from './standby';

type Handler<T extends Questions<CacheMessages>> = (
  ctx: CacheContext,
  state: CacheNodeState,
  message: Asked<CacheMessages, T>,
) => void;

/** Answers an application that looks a key up. An application that is to load the key gets a lease if its rule needs one. */
const get: Handler<'get'> = (ctx, state, message) => {
  const { key, rule } = message.body;
  const found = find(ctx, state, key);
  const loader = whoLoads(ctx, state, key, found, message.body);
  const token = loader === 'asker' && rule === 'lease' ? lease(state.cache, key) : 0;
  if (found === null) {
    ctx.reply(
      message,
      'completed',
      loader === 'another' ? { hit: false, locked: true } : { hit: false, token },
    );
    return;
  }
  const { value, version, facts } = found;
  const missing: Partial<GetAnswer> = facts?.missing === true ? { missing: true } : {};
  const renewal: Partial<GetAnswer> = loader === 'asker' ? { renews: true, token } : {};
  ctx.reply(message, 'completed', { hit: true, value, version, ...missing, ...renewal });
};

/** The result for a value that the cache does not store. */
const NOT_KEPT: StoreResult = { stored: false, evicted: null };

/** Stores a value from an application, unless the rule refuses the value. */
const set: Handler<'set'> = (ctx, state, message) => {
  const { key, value = 0, version = 0, token = 0, rule = 'always', loadMs, missing = false } = message.body;
  const arrival = { loadUs: (loadMs ?? 0) * US_PER_MS, missing };
  const put = (): StoreResult =>
    letIn(state.cache, rule, key, { value, version }, token, ctx.nowUs, randomOf(ctx));
  const { stored, evicted } = keep(ctx, state, key, arrival, put, NOT_KEPT);
  countEvicted(ctx, state, evicted);
  if (message.body.unlocks === true) unlock(state.refresh.locks, key);
  if (loadMs !== undefined && (stored || missing)) state.toldToLoad.delete(key);
  if (stored && loadMs !== undefined) ctx.count('fills');
  if (stored && version > (unflushed(state.buffer, key)?.version ?? Infinity)) dropWrites(state.buffer, key);
  if (!stored) ctx.count('refusedFills');
  ctx.reply(message, 'completed', { stored });
};

/** Locks a key for an application that has looked first. The cache does not check whether the lock is still free. */
const lockKey: Handler<'lock'> = (ctx, state, message) => {
  const { key, lockMs = 0 } = message.body;
  lock(state.refresh.locks, key, ctx.nowUs + lockMs * US_PER_MS);
  ctx.reply(message, 'completed');
};

/** Unlocks a key after a failed load. */
const unlockKey: Handler<'unlock'> = (ctx, state, message) => {
  const { key } = message.body;
  unlock(state.refresh.locks, key);
  state.toldToLoad.delete(key);
  ctx.reply(message, 'completed');
};

/** The database has a newer value, so the copy and the buffered writes of the key are outdated. */
const forget: Handler<'delete'> = (ctx, state, message) => {
  const { key } = message.body;
  remove(state.cache, key);
  dropWrites(state.buffer, key);
  ctx.reply(message, 'completed');
};

const readThrough: Handler<'read' | 'readThrough'> = (ctx, state, message) => {
  const { key, refreshAhead } = message.body;
  const found = find(ctx, state, key);
  const loader = whoLoads(ctx, state, key, found);
  if (!found && message.type === 'read' && ctx.params.database === '') {
    ctx.reply(message, 'completed', { hit: false, value: 0, version: 0, missing: true });
    return;
  }
  if (!found) {
    if (ctx.params.singleFlight && !board(state.flights, key, message)) return;
    read(ctx, key, { request: 'load', token: lease(state.cache, key), message });
    return;
  }
  ctx.reply(message, 'completed', { hit: true, value: found.value, version: found.version });
  if (state.refreshing.has(key)) return;
  const isDue =
    refreshAhead === true &&
    found.entry !== null &&
    isDueForRefresh(found.entry, state.cache.ttlUs, ctx.params.refreshAtRatio, ctx.nowUs);
  if (!isDue && loader !== 'asker') return;
  state.refreshing.add(key);
  read(ctx, key, { request: 'refresh', token: lease(state.cache, key), key });
};

/** Stores a written value. @returns the evicted key, or null */
function write(
  ctx: CacheContext,
  state: CacheNodeState,
  key: number,
  value: number,
  version: number,
): CacheKey | null {
  const put = (): CacheKey | null => store(state.cache, key, value, ctx.nowUs, randomOf(ctx), version);
  return keep(ctx, state, key, WRITTEN, put, null);
}

const WRITTEN = { loadUs: 0, missing: false };

/** Sends a write to the database, and answers after the database. */
function passOn(
  ctx: CacheContext,
  state: CacheNodeState,
  message: Exclude<ThroughRequest, { type: 'read' | 'readThrough' }>,
): void {
  const { key, value } = message.body;
  if (message.type === 'write' && ctx.params.database === '') {
    countEvicted(ctx, state, write(ctx, state, key, value, ctx.nowUs));
    ctx.reply(message, 'completed', { value, version: ctx.nowUs });
    return;
  }
  if (message.type === 'writeBoth') {
    countEvicted(ctx, state, write(ctx, state, key, value, ctx.nowUs));
  }
  const pending: Pending = {
    request: message.type === 'write' ? 'writeThrough' : message.type,
    token: 0,
    message,
  };
  ctx.call(
    ctx.params.database,
    'write',
    { key, value },
    { policies: DATABASE, serving: message, data: pending },
  );
}

/** Answers a write at once. The database gets the write at a later flush. */
const writeBehind: Handler<'writeBehind'> = (ctx, state, message) => {
  const { key, value } = message.body;
  const version = ctx.nowUs;
  countEvicted(ctx, state, write(ctx, state, key, value, version));
  ctx.count('writesBuffered');
  const replaced = addWrite(state.buffer, { $shared: true, key, value, version }, ctx.params.coalesce);
  if (replaced) ctx.count('writesCoalesced');
  ctx.reply(message, 'completed', { value, version });
};

/** Serves a request. A request of an unknown type fails. */
export function serve(ctx: CacheContext, state: CacheNodeState, message: CacheRequest): void {
  switch (message.type) {
    case 'get':
      get(ctx, state, message);
      return;
    case 'set':
      set(ctx, state, message);
      return;
    case 'delete':
      forget(ctx, state, message);
      return;
    case 'lock':
      lockKey(ctx, state, message);
      return;
    case 'unlock':
      unlockKey(ctx, state, message);
      return;
    // Clients that know nothing of caches send `read` and `write`.
    case 'read':
    case 'readThrough':
      readThrough(ctx, state, message);
      return;
    case 'write':
      if ('batch' in message.body) ctx.reply(message, 'failed');
      else passOn(ctx, state, message as PlainWrite);
      return;
    case 'writeThrough':
    case 'writeBoth':
    case 'writeAround':
      passOn(ctx, state, message);
      return;
    case 'writeBehind':
      writeBehind(ctx, state, message);
      return;
    default:
      ctx.reply(message, 'failed');
  }
}

/** The data of a call to the database. A refresh serves no message, so it names its key. */
type Pending = { request: DatabaseRequest; token: number } & ({ message: ThroughRequest } | { key: number });

function read(ctx: CacheContext, key: number, pending: Pending): void {
  const serving = 'message' in pending ? pending.message : undefined;
  ctx.call(ctx.params.database, 'read', { key }, { policies: DATABASE, serving, data: pending });
}

/** A call to the database has ended. */
export function endRequest(
  ctx: CacheContext,
  state: CacheNodeState,
  end: Ended<CacheMessages, 'read' | 'write'>,
): void {
  const pending = end.data as Pending;
  const { request, token } = pending;
  const key = 'key' in pending ? pending.key : pending.message.body.key;
  const answer: ReadAnswer | null = isAnswered(end) ? end.answer : null;
  const ended = endOf(end);
  const loads = request === 'load' || request === 'refresh';
  const arrival = { loadUs: loads ? ctx.nowUs - end.startedAtUs : 0, missing: answer?.missing === true };
  const put = (): CacheKey | null =>
    settle(state.cache, request, key, ended, answer, token, ctx.nowUs, randomOf(ctx));
  countEvicted(ctx, state, answer === null ? put() : keep(ctx, state, key, arrival, put, null));
  replicateKey(ctx, state, key);
  if (loads && peek(state.cache, key)?.storedAtUs === ctx.nowUs) ctx.count('fills');
  if (loads) state.toldToLoad.delete(key);
  if (request === 'refresh') state.refreshing.delete(key);
  else if (request !== 'load' && ended === 'well') dropWrites(state.buffer, key);
  if (!('message' in pending)) return;
  const body: ReadAnswer | null =
    answer === null ? null : { value: answer.value, version: answer.version, hit: false };
  ctx.reply(pending.message, end.status, body);
  if (request === 'load')
    for (const message of land(state.flights, key)) ctx.reply(message, end.status, body);
}

/** The end of a call to the database, as the strategies see it. */
function endOf({ status, by }: Pick<CallEnd, 'status' | 'by'>): StepEnd {
  if (isGood(status)) return 'well';
  return status === 'timedOut' || by === 'reset' ? 'unknown' : 'badly';
}
