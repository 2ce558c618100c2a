/** Settles conflicts: concurrent versions are replaced by a single one that supersedes all of them. */
import { NO_EVENT, US_PER_MS } from '../../../kernel/index';
import { contextOf, issue, keepHint, versionsIn, type Version } from '../../../patterns/quorum/index';
import { handOver } from './handoff';
import { writeToDisk } from './replica';
import { nodesOf, replicasOf, ruleOf, type QuorumContext, type QuorumNodeState } from './state';

/** Adds the conflicts that are already on the disk to the queue. */
export function findConflicts(ctx: QuorumContext, state: QuorumNodeState): void {
  const { conflicts, durable } = state;
  if (!ctx.params.settlesConflicts) conflicts.length = 0;
  else
    for (const [key, versions] of durable.store)
      if (versions.length > 1 && !conflicts.includes(key) && nodesOf(state, key)[0] === ctx.id)
        conflicts.push(key);
  settleNext(ctx, state);
}

/** Sets the timer for the next conflict. Conflicts are settled one after the other. */
export function settleNext(ctx: QuorumContext, state: QuorumNodeState): void {
  if (ctx.params.settlesConflicts) ctx.gauge('conflictsWaiting', state.conflicts.length);
  if (state.conflicts.length === 0 || state.settleTimer !== NO_EVENT) return;
  state.settleTimer = ctx.setTimer('settle', ctx.params.settleMs * US_PER_MS);
}

/** Settles the first conflict of the queue. */
export function settle(ctx: QuorumContext, state: QuorumNodeState): void {
  state.settleTimer = NO_EVENT;
  const key = state.conflicts.shift();
  if (key !== undefined) {
    const versions = versionsIn(state.durable.store, key);
    // In the meantime, a client that had seen all versions may have written a new one.
    if (versions.length > 1) merge(ctx, state, key, versions);
    state.durable.conflictsSettled++;
    ctx.count('conflictsSettled');
  }
  settleNext(ctx, state);
}

function merge(ctx: QuorumContext, state: QuorumNodeState, key: number, versions: readonly Version[]): void {
  const last = versions.reduce((a, b) => (b.stampUs > a.stampUs ? b : a));
  const { issuer, hints } = state.durable;
  const rule = ruleOf(ctx.params);
  const news = { value: last.value, context: contextOf(versions), deleted: last.deleted };
  const { sent } = issue(issuer, rule, ctx.id, key, news, ctx.clockUs());
  ctx.log(`resolves key ${key}: keeps ${last.deleted ? 'the delete' : String(last.value)}`, {
    detail: true,
  });
  writeToDisk(ctx, state, {
    entries: [[key, sent.slice()]],
    owner: '',
    message: null,
    operation: 0,
    purpose: 'quiet',
    sentUs: 0,
  });
  for (const replica of replicasOf(state, ctx.params, key))
    if (replica !== ctx.id) keepHint(hints, rule, replica, key, sent);
  handOver(ctx, state);
}
