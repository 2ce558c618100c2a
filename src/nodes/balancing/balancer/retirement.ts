/**
 * Servers that are about to be removed. They get no new requests. When a server has no requests left, the node that
 * asked for the removal gets an answer.
 */
import { US_PER_MS, type Asked } from '../../../kernel/index';
import { drain, undrain } from '../../../patterns/health/index';
import type { BalancingMessages } from '../messages';
import { noteHealth, rulesOf, type BalancerContext, type Fleet } from './fleet';

type Retirement = Asked<BalancingMessages, 'retirement'>;

/** For each server: the time until which it gets no requests, and the request that waits for its end. */
export type Retirements = Map<string, { untilUs: number; request: Retirement | null }>;

/** Another node asks to send no more requests to a server. */
export function beginRetirement(
  ctx: BalancerContext,
  fleet: Fleet,
  retiring: Retirements,
  message: Retirement,
): void {
  const { consumer, forMs } = message.body;
  const index = fleet.candidates.findIndex(({ id }) => id === consumer);
  if (index < 0) {
    ctx.reply(message, 'completed');
    return;
  }
  const rules = rulesOf(ctx.params);
  retiring.set(consumer, { untilUs: ctx.nowUs + forMs * US_PER_MS, request: message });
  noteHealth(ctx, fleet, index, drain(fleet.health[index], rules, ctx.nowUs), rules);
  endRetirements(ctx, fleet, retiring);
}

/** Answers for the servers that have finished, and uses those again whose time is over. */
export function endRetirements(ctx: BalancerContext, fleet: Fleet, retiring: Retirements): void {
  for (const [id, retirement] of retiring) {
    const index = fleet.candidates.findIndex((candidate) => candidate.id === id);
    if (retirement.request !== null && (index < 0 || fleet.servers[index].load.length === 0)) {
      ctx.reply(retirement.request, 'completed');
      retirement.request = null;
    }
    if (index >= 0 && ctx.nowUs < retirement.untilUs) continue;
    retiring.delete(id);
    if (retirement.request !== null) ctx.abandon(retirement.request, 'dropped');
    if (index < 0) continue;
    const rules = rulesOf(ctx.params);
    noteHealth(ctx, fleet, index, undrain(fleet.health[index], rules, ctx.nowUs), rules);
  }
}
