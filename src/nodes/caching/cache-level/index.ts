/**
 * One tier of a multi-level cache between clients and a database. It serves hits itself, and forwards misses and writes
 * to the next tier. A crash deletes all entries.
 */
import { counter, defineNode, gauge, US_PER_MS, type Received } from '../../../kernel/index';
import { expireBy, nextDeadline } from '../../../patterns/cache/index';
import { createLevel, resizeLevel } from '../../../patterns/cache-levels/index';
import { counted } from '../../wording/phrases';
import { probeForwarder } from '../../toolkit/routing';
import { isClosing } from '../../toolkit/subscribing';
import { forwardingCancellations } from '../../toolkit/traits/forwarding-cancellations';
import { skippingDead } from '../../toolkit/traits/skipping-dead';
import { timeout } from '../../toolkit/traits/timeout';
import { CACHE_LEVEL } from '../kinds';
import type { LevelMessages, LevelRequest } from '../messages';
import { warmKeys } from '../warm';
import { brokerSubscription } from './broker';
import { resetChangeLog } from './changes';
import { onRemoteWrite } from './news';
import { cacheLevelParams } from './params';
import { endRequest, serve, takeCopy } from './requests';
import {
  countEntries,
  deleteAllEntries,
  evictUntouched,
  storeEntry,
  randomOf,
  NEXT,
  showFill,
  ttlUsOf,
  warmEntry,
  type CacheLevelState,
  type LevelContext,
} from './state';

export type { CacheLevelState } from './state';

function stateAtStart(ctx: LevelContext): CacheLevelState {
  const { capacity, policy, ttlMode } = ctx.params;
  const level = createLevel({ policy, capacity, ttlMode, ttlUs: ttlUsOf(ctx) });
  return { level, untouched: null, invalidTags: new Set(), turn: 0, isSubscribed: false };
}

function warmUp(ctx: LevelContext, state: CacheLevelState): void {
  if (!ctx.params.on || ctx.params.isPrivate) return;
  const { listed, untouched } = warmKeys(ctx, ttlUsOf(ctx));
  state.untouched = untouched;
  for (const warm of listed) storeEntry(ctx, state, warmEntry(warm));
}

function onMessage(ctx: LevelContext, state: CacheLevelState, message: Received<LevelMessages>): void {
  if (message.type === 'news') onRemoteWrite(ctx, state, message);
  else if (message.type === 'keep') takeCopy(ctx, state, message);
  else if (isClosing(message)) state.isSubscribed = false;
  else if (ctx.params.on) {
    ctx.work('lookup', ctx.params.lookupTimeMs * US_PER_MS, message);
  } else serve(ctx, state, message);
}

function onParams(ctx: LevelContext, state: CacheLevelState): void {
  const { capacity, ttlMode, on } = ctx.params;
  const { level } = state;
  level.cache.ttlUs = ttlUsOf(ctx);
  level.cache.ttlMode = ttlMode;
  if (ttlMode === 'deadline') {
    const deadlineUs = nextDeadline(ctx.nowUs, level.cache.ttlUs);
    for (const key of level.entries.keys()) expireBy(level.cache, key, deadlineUs);
  }
  if (level.cache.capacity !== capacity) resizeLevel(level, capacity, randomOf(ctx));
  evictUntouched(state);
  resetChangeLog(ctx, 'settings');
  if (!on) deleteAllEntries(state);
  showFill(ctx, state);
}

export const kind = defineNode({
  kind: CACHE_LEVEL,
  title: 'Cache level',
  data: { isCache: true },
  takes: 'requests',
  params: cacheLevelParams,
  metrics: {
    lookups: counter('reads', 'reads that arrived at this level'),
    hits: counter('reads', 'reads served from the cache at this level', 'more'),
    evictions: counter('entries', 'entries evicted because the level was full', 'less'),
    newsHeard: counter('writes', 'writes by other nodes that this level was told about'),
    invalidated: counter('entries', 'entries invalidated because another node wrote the key'),
    entries: gauge('entries', 'entries stored', 'neither', 'memory'),
  },
  traits: [timeout(NEXT), brokerSubscription, skippingDead, forwardingCancellations],
  state: stateAtStart,
  onStart: (ctx, state) => {
    resetChangeLog(ctx, 'start');
    warmUp(ctx, state);
  },
  onMessage,
  onProbe: probeForwarder,
  works: {
    lookup: (ctx, state, { data }) => {
      serve(ctx, state, data as LevelRequest);
    },
  },
  onOutcome: endRequest,
  onParams,
  actions: {
    empty: {
      title: 'Empty the cache',
      help: 'Deletes every entry.',
      refuse: (state: CacheLevelState) => (countEntries(state) === 0 ? 'The cache is empty already.' : null),
      run: (ctx, state) => {
        ctx.log(`${ctx.id} deletes ${counted(countEntries(state), 'entry', 'entries')}`);
        deleteAllEntries(state);
        showFill(ctx, state);
        return null;
      },
    },
  },
  scaling: { noun: 'server' },
  noteMeaning: () => 'news',
  unaffectedBy: { skew: 'compares no clocks' },
});
