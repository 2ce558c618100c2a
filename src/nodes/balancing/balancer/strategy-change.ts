/** When a balancer's strategy or weights last changed, so that its card shows no earlier pick. */
import type { Context, SeenWorld } from '../../../kernel/index';

type Changes = Map<string, number>;

const NOTE = 'strategy changes';

export function noteStrategyChange(ctx: Pick<Context, 'id' | 'nowUs' | 'observer'>): void {
  ctx.observer.notes<Changes>(NOTE, () => new Map()).set(ctx.id, ctx.nowUs);
}

export function strategyChangedAtUs({ notes }: SeenWorld, balancer: string): number {
  return (notes.get(NOTE) as Changes | undefined)?.get(balancer) ?? 0;
}
