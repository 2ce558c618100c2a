/**
 * A cache node: an in-memory cache that can read from a database and write to it. A crash deletes all entries, and the
 * acknowledged writes that are not flushed yet.
 */
import { defineNode, US_PER_MS, type Ended, type Work } from '../../../kernel/index';
import { clear, createCache, store, resize } from '../../../patterns/cache/index';
import { createRefresh } from '../../../patterns/cache-refresh/index';
import { createWriteBuffer, dirtyCount } from '../../../patterns/caching-strategies/index';
import { clientFields } from '../../toolkit/client-fields';
import { counted } from '../../wording/phrases';
import {
  assign,
  createStation,
  dequeue,
  enqueue,
  rejectAsFull,
  release,
  spanWaiting,
  waitingCount,
  type Job,
} from '../../toolkit/station';
import { skippingDead } from '../../toolkit/traits/skipping-dead';
import { createStandby, endRelay, replicate, standbyNote, standsBy } from '../../toolkit/traits/standby';
import { timeout } from '../../toolkit/traits/timeout';
import { outcomeOfCalls, pendingWhile } from '../../toolkit/outcomes';
import { CACHE } from '../kinds';
import type { CacheMessages, CacheRequest } from '../messages';
import { warmKeys } from '../warm';
import { explainServed, snapshotKey } from './explain';
import { changeInterval, endFlush, flush, isFlush, onFlushTimer, startFlushing } from './flush';
import { countLostWrites, noteWritesAtRisk } from './losses';
import { cacheMetrics } from './metrics';
import { cacheParams } from './params';
import { expire } from './refreshing';
import { endRequest, serve } from './requests';
import { tellShadows } from './telling';
import {
  countEntries,
  evictUntouched,
  randomOf,
  DATABASE,
  HOT_KEY,
  showFill,
  touchKey,
  ttlUsOf,
  type CacheContext,
  type CacheNodeState,
} from './state';
import { cacheStandby, isFromCopy, replicateKey, replicateServed, takeAsCopy } from './standby';

export type { CacheNodeState } from './state';

function stateAtStart(ctx: CacheContext): CacheNodeState {
  const { capacity, policy, ttlMode } = ctx.params;
  return {
    cache: createCache<number>({ policy, capacity, ttlUs: ttlUsOf(ctx), ttlMode }),
    untouched: null,
    standby: createStandby(ctx),
    buffer: createWriteBuffer(),
    station: createStation(ctx.params.workers),
    refresh: createRefresh(),
    toldToLoad: new Map(),
    hotKeyLoader: null,
    restartsNextLoader: false,
    flights: new Map(),
    refreshing: new Set(),
    evicted: [],
    lastWrites: new Map(),
    expiredAtUs: new Map(),
    flush: startFlushing(ctx),
    flushIntervalMs: ctx.params.flushIntervalMs,
  };
}

/** Services send each key to one member of a group of caches. */
function warmUp(ctx: CacheContext, state: CacheNodeState): void {
  if (!ctx.params.startsWarm) return;
  const members = state.standby ? [ctx.id] : ctx.members(ctx.group);
  const share = { place: members.indexOf(ctx.id), of: members.length };
  const { listed, untouched } = warmKeys(ctx, ttlUsOf(ctx), share);
  for (const { key, storedAtUs } of listed) store(state.cache, key, 0, storedAtUs, randomOf(ctx));
  state.untouched = untouched;
  showFill(ctx, state);
}

function onMessage(ctx: CacheContext, state: CacheNodeState, message: CacheRequest): void {
  if (standsBy(state) || isFromCopy(message)) {
    takeAsCopy(ctx, state, message);
    return;
  }
  const { workers, queueCapacity } = ctx.params;
  const { station } = state;
  if (workers > 0) {
    const job: Job<CacheRequest> = { message, arrivedAtUs: ctx.nowUs, startedAtUs: -1, status: 'completed' };
    if (assign(station, job, ctx.nowUs) < 0) {
      if (waitingCount(station) < queueCapacity) enqueue(station, job);
      else rejectAsFull(ctx, station, message);
      ctx.gauge('queueLength', waitingCount(station));
      return;
    }
  }
  lookUp(ctx, message);
}

function lookUp(ctx: CacheContext, message: CacheRequest): void {
  ctx.work('lookup', ctx.params.lookupTimeMs * US_PER_MS, message);
}

function endLookup(ctx: CacheContext, state: CacheNodeState, work: Work): void {
  const message = work.data as CacheRequest;
  if (ctx.params.workers > 0) lookUpNext(ctx, state, message);
  if (standsBy(state)) {
    // It was the primary when the lookup began.
    if (message.type === 'delete') takeAsCopy(ctx, state, message);
    else ctx.reply(message, 'failed');
    return;
  }
  if (state.untouched) touchKey(ctx, state, clientFields(message).key ?? 0);
  tellShadows(ctx, message);
  const before = ctx.explain && snapshotKey(state, clientFields(message).key ?? 0);
  serve(ctx, state, message);
  if (before) explainServed(ctx, state, message, before);
  replicateServed(ctx, state, message);
  showFill(ctx, state);
}

/** A lookup has ended: its worker takes the request that has waited longest. */
function lookUpNext(ctx: CacheContext, { station }: CacheNodeState, done: CacheRequest): void {
  const worker = station.workers.findIndex((job) => job?.message === done);
  release(station, worker, ctx.params.workers);
  const next = dequeue(station, false);
  if (next === null) return;
  assign(station, next, ctx.nowUs);
  spanWaiting(ctx, next);
  lookUp(ctx, next.message);
  ctx.gauge('queueLength', waitingCount(station));
}

function onOutcome(ctx: CacheContext, state: CacheNodeState, end: Ended<CacheMessages>): void {
  if (endRelay(ctx, end)) return;
  if (isFlush(end)) endFlush(ctx, state, end);
  else if (end.type === 'read' || end.type === 'write') endRequest(ctx, state, end);
  showFill(ctx, state);
}

function onParams(ctx: CacheContext, state: CacheNodeState): void {
  changeInterval(ctx, state);
  state.cache.ttlUs = ttlUsOf(ctx);
  state.cache.ttlMode = ctx.params.ttlMode;
  const before = countEntries(state);
  resize(state.cache, ctx.params.capacity, randomOf(ctx));
  evictUntouched(state);
  const evicted = before - countEntries(state);
  if (evicted > 0) ctx.count('evictions', evicted);
  showFill(ctx, state);
}

export const kind = defineNode({
  kind: CACHE,
  title: 'Cache',
  data: { isCache: true },
  takes: 'data',
  params: cacheParams,
  metrics: cacheMetrics,
  traits: [timeout(DATABASE, 'databaseTimeoutMs'), skippingDead, cacheStandby],
  noteMeaning: standbyNote,
  state: stateAtStart,
  onStart: warmUp,
  onMessage,
  works: { lookup: endLookup },
  timers: { flush: onFlushTimer },
  onOutcome,
  onParams,
  onLoss: noteWritesAtRisk,
  countLosses: countLostWrites,
  actions: {
    empty: {
      title: 'Empty the cache',
      help: 'Deletes every entry. Buffered writes stay.',
      refuse: (state: CacheNodeState) => (countEntries(state) === 0 ? 'The cache is empty already.' : null),
      run: (ctx, state) => {
        ctx.log(`${ctx.id} deletes ${counted(countEntries(state), 'entry', 'entries')}`);
        clear(state.cache);
        state.untouched = null;
        replicate(ctx, state);
        state.refresh.facts.clear();
        showFill(ctx, state);
        return null;
      },
    },
    expire: {
      title: 'Expire the hot key',
      help: 'Expires key 0, the most popular one. All other entries stay.',
      done: 'The hot key expired in {me}',
      isUnsearched: true,
      run: (ctx, state) => {
        if (!expire(ctx, state, HOT_KEY)) return 'The cache has no fresh entry for the hot key.';
        replicateKey(ctx, state, HOT_KEY);
        ctx.log(`Key ${HOT_KEY} expires in ${ctx.id}`);
        return null;
      },
    },
    age: {
      title: 'Age the hot key',
      help: 'Key 0 expires in 10 s, or in the given milliseconds, as if it had been stored long ago. Early refresh can foresee that.',
      done: 'The hot key in {me} is near the end of its TTL',
      isUnsearched: true,
      run: (ctx, state, arg) => {
        const leftMs = arg === '' ? 10_000 : Number(arg);
        if (!(leftMs >= 0)) return 'Give the remaining TTL in milliseconds, such as 10000.';
        if (!expire(ctx, state, HOT_KEY, ctx.nowUs + Math.round(leftMs * US_PER_MS)))
          return 'The cache has no entry for the hot key that stays fresh for so long.';
        replicateKey(ctx, state, HOT_KEY);
        return null;
      },
    },
    restartLoader: {
      title: 'Restart the hot key’s loader',
      help: 'Restarts the application that began to load key 0 first. Its load is lost, and its lock stays.',
      done: 'The server that was loading the hot key for {me} restarted',
      isUnsearched: true,
      run: (ctx, state) => {
        const { hotKeyLoader, toldToLoad } = state;
        if (hotKeyLoader === null || !toldToLoad.has(HOT_KEY))
          return 'No application is loading the hot key.';
        ctx.restart(hotKeyLoader);
        // The next application that is told to load is the first again.
        toldToLoad.delete(HOT_KEY);
        return null;
      },
    },
    restartNextLoader: {
      title: 'Restart the hot key’s next loader',
      help: 'Restarts the next application that begins to load key 0, whenever that is. Its load is lost, and its lock stays.',
      done: 'The next server that loads the hot key for {me} will restart',
      isUnsearched: true,
      outcome: ({ state }) =>
        pendingWhile(state.restartsNextLoader, 'no application has begun to load the hot key'),
      run: (_, state) => {
        state.restartsNextLoader = true;
        return null;
      },
    },
    flush: {
      title: 'Flush now',
      help: 'Sends all buffered writes to the database now.',
      refuse: (state: CacheNodeState) => {
        if (dirtyCount(state.buffer) === 0) return 'No write waits for a flush.';
        return state.buffer.flushing.length > 0 ? 'A flush is in progress.' : null;
      },
      outcome: outcomeOfCalls,
      run: (ctx, state) => {
        ctx.log(`${ctx.id} flushes ${counted(flush(ctx, state), 'write')} on request`);
        return null;
      },
    },
  },
  scaling: { noun: 'cache node' },
  unaffectedBy: { skew: 'measures the age of entries, not the time of day' },
});
