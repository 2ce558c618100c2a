/** Requests on their way down the levels, and answers on their way up. */
import {
  isCancelledByCaller,
  isGood,
  type Ended,
  type Status,
  type ReceivedNote,
} from '../../../kernel/index';
import { deleteEntry, takeEntry, getEntry, type Entry } from '../../../patterns/cache-levels/index';
import type { CacheKey } from '../../../patterns/cache/index';
import { clientFields } from '../../toolkit/client-fields';
import type { LevelBody, LevelMessages, LevelRequest } from '../messages';
import { describeLookup, describeResponse } from './explain';
import { deleteRelatedPage, tell } from './news';
import {
  storeEntry,
  handOn,
  keyOf,
  memberFor,
  NEXT,
  showFill,
  touchKey,
  type CacheLevelState,
  type LevelContext,
} from './state';

/** The data of a call to the next level: the request that it serves, and the nodes that have failed. */
type Pending = { message: LevelRequest; tried: readonly string[] };

/** Answers a read with a copy, or asks the next level. All other requests go to the next level. */
export function serve(ctx: LevelContext, state: CacheLevelState, message: LevelRequest): void {
  if (state.untouched) touchKey(ctx, state, clientFields(message).key ?? 0);
  if (message.type !== 'read') {
    forwardToNextLevel(ctx, state, message);
    return;
  }
  ctx.count('lookups');
  if (ctx.params.versioned) askVersion(ctx, state, message);
  else read(ctx, state, message, 0);
}

function read(ctx: LevelContext, state: CacheLevelState, message: LevelRequest, minVersion: number): void {
  ctx.explain?.(message.request, ...describeLookup(ctx, state, message, minVersion));
  handleRead(ctx, state, message, minVersion);
}

/** Revalidation: asks the next level for the version of the key, so that an older copy is not used. */
function askVersion(ctx: LevelContext, state: CacheLevelState, message: LevelRequest): void {
  const { key } = message.body;
  const to = memberFor(ctx, state, key);
  const pending: Pending = { message, tried: [] };
  if (to === undefined) askNextLevel(ctx, state, pending);
  else {
    ctx.explain?.(
      message.request,
      'revalidate',
      `{${ctx.id}} first asks {${to}} for the current version of key ${key}.`,
    );
    ctx.call(to, 'version', { key }, { policies: NEXT, serving: message, data: pending });
  }
}

/**
 * Each level answers the reads that it can, and passes only its misses on to the next level.
 * @param minVersion the oldest version that is good enough; 0 for any
 * @shown handles a read of key {request.body.key}
 * @value entry, takeEntry, getEntry: {$.version === 0 ? 'version 0 (never written)' : 'written at ' + ($.version / 1e6).toFixed(3) + ' s'}
 * @value version: {$ === 0 ? '0 (never written)' : 'written at ' + ($ / 1e6).toFixed(3) + ' s'}
 * @value minVersion: {$ === 0 ? 'any' : 'written at ' + ($ / 1e6).toFixed(3) + ' s'}
 * @value key: {String($).split('/').reverse().join(' of user ')}
 * @decides entry.version >= minVersion
 */
// prettier-ignore
function handleRead(
  ctx: LevelContext, state: CacheLevelState,
  request: LevelRequest, minVersion: number,
): void {
  if (!isCacheEnabled(ctx)) {
    forwardToNextLevel(ctx, state, request);
    return;
  }
  // A private cache, such as a browser's, has keys for each user.
  const key = keyOf(ctx, request);
  // An exclusive cache above takes the entry away from this level.
  // The entry is null when the key is missing, or its TTL is over.
  const entry = isFromExclusiveCache(request)
    ? takeEntry(state.level, key, ctx.nowUs)
    : getEntry(state.level, key, ctx.nowUs);

  // Without revalidation minVersion is 0: a stale entry is a hit.
  if (entry !== null && entry.version >= minVersion) {
    replyWithHit(ctx, state, request, entry);
  } else {
    // The response is cached on its way back.
    forwardToNextLevel(ctx, state, request);
  }
}

function isCacheEnabled({ params }: LevelContext): boolean {
  return params.on;
}

function isFromExclusiveCache({ body }: LevelRequest): boolean {
  return body.handsOver === true;
}

function forwardToNextLevel(ctx: LevelContext, state: CacheLevelState, message: LevelRequest): void {
  askNextLevel(ctx, state, { message, tried: [] });
}

function replyWithHit(ctx: LevelContext, state: CacheLevelState, request: LevelRequest, entry: Entry): void {
  ctx.count('hits');
  showFill(ctx, state);
  answer(ctx, request, entry, true);
}

/** @param hit whether this level had the copy */
function answer(
  ctx: LevelContext,
  message: LevelRequest,
  { value, version, ...times }: Entry,
  hit: boolean,
): void {
  const { bornAtUs, leftAtUs } = ctx.params.isOrigin ? { bornAtUs: ctx.nowUs, leftAtUs: ctx.nowUs } : times;
  ctx.reply(message, 'completed', { hit, value, version, bornAtUs, leftAtUs });
}

/** Asks a member of the next level that has not failed yet. After all members, it asks the node of the parameter `around`. */
function askNextLevel(ctx: LevelContext, state: CacheLevelState, pending: Pending): void {
  const { message, tried } = pending;
  const { client = 0, key = 0, value = 0 } = clientFields(message);
  const { around, takes, on } = ctx.params;
  const to = memberFor(ctx, state, key, tried) ?? (tried.includes(around) ? '' : around);
  if (to === '') {
    ctx.reply(message, 'failed');
    return;
  }
  if (tried.length > 0)
    ctx.explain?.(
      message.request,
      'failover',
      `The call to {${tried[tried.length - 1]}} has failed, so {${ctx.id}} tries {${to}}.`,
    );
  const handsOver = on && takes === 'entry';
  const body: LevelBody = { client, key, value, handsOver };
  ctx.call(to, message.type, body, { policies: NEXT, serving: message, data: pending });
}

/** A call to the next level has ended. */
export function endRequest(
  ctx: LevelContext,
  state: CacheLevelState,
  end: Ended<LevelMessages, LevelRequest['type']>,
): void {
  const { message, tried } = end.data as Pending;
  if (!isGood(end.status)) {
    // A write may have taken effect without an answer, so the copy may be old.
    if (message.type === 'write') deleteEntry(state.level, keyOf(ctx, message));
    if (isCancelledByCaller(end)) ctx.abandon(message, 'cancelled');
    // A level that is off only forwards. It still goes around a member that gives no answer.
    else if (ctx.params.on || end.by !== '')
      retry(ctx, state, { message, tried: [...tried, end.to] }, end.status);
    else ctx.reply(message, end.status);
    return;
  }
  if (end.type === 'version') {
    const version = end.answer?.version ?? 0;
    // The level above may have asked for the version alone.
    if (message.type === 'version') ctx.reply(message, 'completed', { version });
    else read(ctx, state, message, version);
    return;
  }
  const { value = 0, version = 0, leftAtUs = ctx.nowUs, ...counted } = end.answer ?? {};
  const bornAtUs = ctx.params.agesAnew ? ctx.nowUs : (counted.bornAtUs ?? ctx.nowUs);
  const copy: Entry = { $shared: true, value, version, bornAtUs, leftAtUs };
  const victim = ctx.params.on ? settle(ctx, state, message, copy) : null;
  if (message.type === 'write') tell(ctx, { key: message.body.key, copy }, message.bytes);
  if (ctx.params.on) ctx.explain?.(message.request, ...describeResponse(ctx, state, message, copy, victim));
  answer(ctx, message, copy, false);
}

function retry(ctx: LevelContext, state: CacheLevelState, pending: Pending, status: Status): void {
  const { next, around } = ctx.params;
  const others = [...ctx.members(next), around].some((id) => id !== '' && !pending.tried.includes(id));
  if (others) askNextLevel(ctx, state, pending);
  else ctx.reply(pending.message, status);
}

/** Updates the copy of this level when an answer passes. @returns the evicted key */
function settle(
  ctx: LevelContext,
  state: CacheLevelState,
  message: LevelRequest,
  copy: Entry,
): CacheKey | null {
  const writes = message.type === 'write';
  if (!writes && message.type !== 'read') return null;
  const key = keyOf(ctx, message);
  const { level } = state;
  if (writes && ctx.params.onWrite === 'nothing') return null;
  if (writes) deleteRelatedPage(ctx, state, key, copy);
  let victim: CacheKey | null = null;
  if (writes && ctx.params.onWrite === 'delete') deleteEntry(level, key);
  // An entry that the level above takes does not stay here.
  else if (!isFromExclusiveCache(message) || writes) {
    victim = storeEntry(ctx, state, { key, copy });
  }
  showFill(ctx, state);
  if (ctx.params.copiesToPeers)
    for (const peer of ctx.members(ctx.params.peers)) if (peer !== ctx.id) handOn(ctx, peer, { key, copy });
  return victim;
}

/** A peer, or the level above, gives a copy to this level. */
export function takeCopy(
  ctx: LevelContext,
  state: CacheLevelState,
  { body }: ReceivedNote<LevelMessages, 'keep'>,
): void {
  if (ctx.params.on) storeEntry(ctx, state, body);
}
