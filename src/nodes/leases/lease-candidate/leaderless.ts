/** Counts the time in which no running candidate believes that it leads. It is for metrics only. */
import { stateOf, US_PER_MS, type Context } from '../../../kernel/index';
import { LEASE_CANDIDATE } from '../kinds';

type Looking = Pick<Context, 'observer' | 'nowUs' | 'count'> & {
  readonly params: { readonly locks: string };
};

/**
 * Counts the time since the last look. It is called after each event of a candidate.
 * @param crashing a node that stops at this moment
 */
export function countLeaderless(ctx: Looking, crashing = ''): void {
  const { locks } = ctx.params;
  const last = ctx.observer.notes<{ atMs: number; isLed: boolean }>(`leaders at ${locks}`, () => ({
    atMs: 0,
    isLed: false,
  }));
  const nowMs = Math.floor(ctx.nowUs / US_PER_MS);
  if (!last.isLed) ctx.count('leaderlessMs', nowMs - last.atMs);
  last.atMs = nowMs;
  last.isLed = ctx.observer.nodes.some(
    (node) =>
      stateOf(node, LEASE_CANDIDATE)?.leasing.lease.mode === 'holding' &&
      node.params.locks === locks &&
      node.id !== crashing,
  );
}
