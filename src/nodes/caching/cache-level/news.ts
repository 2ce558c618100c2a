/** News of writes: a level tells other levels about its writes, and updates or deletes its copies after their writes. */
import type { ReceivedNote } from '../../../kernel/index';
import { forget, outdate, type Leaver } from '../../../patterns/cache-levels/index';
import type { LevelMessages } from '../messages';
import { acknowledge, hasBroker, isFromBroker, publish } from './broker';
import { admit, showFill, type CacheLevelState, type LevelContext } from './state';

/** Tells other levels about a write that has passed this level. */
export function tell(ctx: LevelContext, written: Leaver): void {
  const { tells } = ctx.params;
  if (hasBroker(ctx)) publish(ctx, written.key);
  else if (tells !== '') ctx.send(tells, 'news', written);
}

/** Another node has written a key. A broker tells only the key. */
export function hear(
  ctx: LevelContext,
  state: CacheLevelState,
  message: ReceivedNote<LevelMessages, 'news'>,
): void {
  const { onNews, tags, forgetsNews } = ctx.params;
  const { key, copy } = isFromBroker(message) ? { key: acknowledge(ctx, message), copy: null } : message.body;
  const { level } = state;
  if (onNews === 'ignore') return;
  ctx.count('newsHeard');
  if (onNews === 'update' && copy) {
    admit(ctx, state, { key, copy });
    return;
  }
  const gone = forgetsNews || !copy ? forget(level, key) : outdate(level, key, copy.version);
  if (gone) ctx.count('invalidated');
  if (onNews === 'tag') {
    const tag = Number(key) % tags;
    for (const other of [...level.copies.keys()]) {
      if (Number(other) % tags !== tag) continue;
      forget(level, other);
      ctx.count('invalidated');
    }
  }
  showFill(ctx, state);
}
