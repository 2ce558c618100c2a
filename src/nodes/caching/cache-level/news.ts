/** News of writes: a level tells other levels about its writes, and updates or deletes its copies after their writes. */
import { DEFAULT_BYTES, type ReceivedNote } from '../../../kernel/index';
import type { CacheKey } from '../../../patterns/cache/index';
import {
  deleteEntry,
  deleteIfOlder,
  type Entry,
  type KeyedEntry,
} from '../../../patterns/cache-levels/index';
import type { LevelMessages } from '../messages';
import { acknowledge, hasBroker, isFromBroker, publish } from './broker';
import { logChanges } from './changes';
import {
  relatedKeyOf,
  sourceKeyOf,
  storeEntry,
  showFill,
  touchKey,
  type CacheLevelState,
  type LevelContext,
} from './state';

/** Tells other levels about a write of so many bytes that has passed this level [ML8]. */
export function tell(ctx: LevelContext, written: KeyedEntry, bytes: number): void {
  const { tells, onNews } = ctx.params;
  if (onNews === 'ignore') return;
  const size = onNews === 'update' ? bytes : DEFAULT_BYTES;
  if (hasBroker(ctx)) publish(ctx, written.key);
  else if (tells !== '') ctx.send(tells, 'news', written, size);
}

/** Only a tag reaches the related page of a key that was written [ML7]. @returns whether it was deleted */
export function deleteRelatedPage(
  { params }: LevelContext,
  { level }: CacheLevelState,
  key: CacheKey,
  { version }: Entry,
): boolean {
  return (
    params.onNews === 'tag' && params.relatedEvery > 0 && deleteIfOlder(level, relatedKeyOf(key), version)
  );
}

/** Another node has written a key. A broker tells only the key. */
export function onRemoteWrite(
  ctx: LevelContext,
  state: CacheLevelState,
  message: ReceivedNote<LevelMessages, 'news'>,
): void {
  const { key, copy } = isFromBroker(message) ? { key: acknowledge(ctx, message), copy: null } : message.body;
  const { onNews: strategy, forgetsNews } = ctx.params;
  if (strategy !== 'ignore') touchKey(ctx, state, key);
  const isRelatedDeleted = copy !== null && !forgetsNews && deleteRelatedPage(ctx, state, key, copy);
  const deleted =
    Number(isRelatedDeleted) +
    logChanges(ctx, state, key, () =>
      applyRemoteWrite(ctx, state, strategy, key, copy, { allowsStaleSets: forgetsNews }),
    );
  if (strategy === 'ignore') return;
  ctx.count('newsHeard');
  if (deleted > 0) ctx.count('invalidated', deleted);
  if (strategy !== 'update' || copy === null) showFill(ctx, state);
}

type Strategy = LevelContext['params']['onNews'];
type Bugs = { allowsStaleSets: boolean };

/**
 * Another server has written a key. This cache keeps its stale entry, updates it, or deletes it.
 * @returns the number of deleted entries
 * @shown learns that another node wrote key {key}
 * @value newEntry: {$.version === 0 ? 'version 0 (never written)' : 'written at ' + ($.version / 1e6).toFixed(3) + ' s'}
 * @value deleted: {$} entry|entries deleted
 * @decides strategy === 'tag' when true
 * @decides const wasDeleted
 * @changes entries
 */
// prettier-ignore
function applyRemoteWrite(
  ctx: LevelContext, state: CacheLevelState, strategy: Strategy,
  key: CacheKey, newEntry: Entry | null, bugs: Bugs,
): number {
  // The stale entry is served until its TTL is over.
  if (strategy === 'ignore') return 0;

  // newEntry is null when the message has only the key.
  if (strategy === 'update' && newEntry !== null) {
    // Write-update: the next read is a hit.
    storeEntry(ctx, state, { key, copy: newEntry });
    return 0;
  }

  // Write-invalidate: the next read misses. The version is kept, so
  // that a response in flight cannot put the stale value back.
  // Nothing is deleted if the key is not cached here, or is as new.
  // bugs: switches that break a rule on purpose.
  const wasDeleted = bugs.allowsStaleSets || newEntry === null
    ? deleteEntry(state.level, key)
    : deleteIfOlder(state.level, key, newEntry.version);
  let deleted = wasDeleted ? 1 : 0;
  if (strategy === 'tag') deleted += deleteSameTag(ctx, state, key);
  return deleted;
}

/** @returns the number of deleted entries */
function deleteSameTag(
  { params: { tags } }: LevelContext,
  { level, untouched, invalidTags }: CacheLevelState,
  key: CacheKey,
): number {
  if (untouched) invalidTags.add(Number(key) % tags);
  const tagged = [...level.entries.keys()].filter(
    (other) => Number(sourceKeyOf(other)) % tags === Number(key) % tags,
  );
  for (const other of tagged) deleteEntry(level, other);
  return tagged.length;
}
