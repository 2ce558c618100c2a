/** What remote writes have done to the most popular entries of a cache. Only the diagram reads this. */
import type { SeenWorld } from '../../../kernel/index';
import type { CacheKey } from '../../../patterns/cache/index';
import type { Entry } from '../../../patterns/cache-levels/index';
import type { CacheLevelState, LevelContext } from './state';

/** `cause` is the key that was written. `entry` is the one that was stored in place of the old one. */
export type Change = { atUs: number; cause: number; oldValue: number; entry: Entry | null };
type ChangeLog = { strategy: string; sinceUs: number; changes: Map<number, Change> };
type ChangeLogs = Map<string, ChangeLog>;

const LOGS = 'cacheChanges';
const LOGGED_KEYS = [0, 1, 2, 3, 4, 5];

const logsOf = (ctx: LevelContext): ChangeLogs => ctx.observer.notes<ChangeLogs>(LOGS, () => new Map());

export function changeLogOf({ notes }: SeenWorld, id: string): ChangeLog | undefined {
  return (notes.get(LOGS) as ChangeLogs | undefined)?.get(id);
}

/** Begins an empty log when the node starts, or has another strategy. */
export function resetChangeLog(ctx: LevelContext, reason: 'start' | 'settings'): void {
  const { tells, onNews, tags } = ctx.params;
  const strategy = `${onNews} ${tags}`;
  if (tells !== '' && (reason === 'start' || logsOf(ctx).get(ctx.id)?.strategy !== strategy))
    logsOf(ctx).set(ctx.id, { strategy, sinceUs: ctx.nowUs, changes: new Map() });
}

/** Runs `apply`, and logs the entries that it deletes or replaces. */
export function logChanges<T>(
  ctx: LevelContext,
  { level }: CacheLevelState,
  cause: CacheKey,
  apply: () => T,
): T {
  const log = logsOf(ctx).get(ctx.id);
  const before = LOGGED_KEYS.map((key) => level.entries.get(key));
  const result = apply();
  for (const [key, old] of before.entries()) {
    const entry = level.entries.get(key) ?? null;
    if (old && old !== entry)
      log?.changes.set(key, { atUs: ctx.nowUs, cause: Number(cause), oldValue: old.value, entry });
  }
  return result;
}
