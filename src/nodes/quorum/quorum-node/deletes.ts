/** After the tombstone lifetime, a node removes tombstones, and hints of the same age. */
import { NO_EVENT, US_PER_MS } from '../../../kernel/index';
import { forgetHints, forgetTombstones, hintsUpTo, oldestTombstoneUs } from '../../../patterns/quorum/index';
import { keepAsOwn, showCounts } from './replica';
import { countsOf, ruleOf, type QuorumContext, type QuorumNodeState } from './state';

/** Sets a timer for the oldest tombstone, unless there is one. */
export function planToForget(ctx: QuorumContext, state: QuorumNodeState): void {
  const { graceMs } = ctx.params;
  if (graceMs === 0 || state.tombstones === 0 || state.forgetTimer !== NO_EVENT) return;
  const dueUs = (oldestTombstoneUs(state.durable.store) ?? 0) + graceMs * US_PER_MS;
  state.forgetTimer = ctx.setTimer('forget', Math.max(0, dueUs - ctx.clockUs()));
}

/** Sets the timer again, because the tombstone lifetime may have changed. */
export function planAnew(ctx: QuorumContext, state: QuorumNodeState): void {
  ctx.cancelTimer(state.forgetTimer);
  state.forgetTimer = NO_EVENT;
  planToForget(ctx, state);
}

/** Removes the tombstones that are old enough. */
export function forgetDeletes(ctx: QuorumContext, state: QuorumNodeState): void {
  state.forgetTimer = NO_EVENT;
  dropOldHints(ctx, state);
  const { store, forgotten } = state.durable;
  forgetTombstones(store, ruleOf(ctx.params), endOfGraceUs(ctx), forgotten);
  Object.assign(state, countsOf(store));
  showCounts(ctx, state);
  planToForget(ctx, state);
}

/** Versions with a stamp up to this one are older than the tombstone lifetime. */
export function endOfGraceUs(ctx: QuorumContext): number {
  return ctx.clockUs() - ctx.params.graceMs * US_PER_MS;
}

/** Removes hints that are older than the tombstone lifetime, because they could bring deleted values back. */
export function dropOldHints(ctx: QuorumContext, state: QuorumNodeState): void {
  if (ctx.params.graceMs === 0) return;
  const { hints } = state.durable;
  for (const owner of [...hints.keys()]) {
    const old = hintsUpTo(hints, owner, endOfGraceUs(ctx));
    if (old.length === 0) continue;
    keepAsOwn(ctx, state, old);
    forgetHints(hints, owner, old);
    ctx.log(`deletes hints for ${owner} that are older than the tombstone lifetime`, {
      about: owner,
      detail: true,
    });
  }
  showCounts(ctx, state);
}
