/** Counts an acknowledged write as lost as soon as a newer primary lacks it, also while the old one is down. */
import { diskOf } from '../../../kernel/index';
import { lastIndex, meetingPoint } from '../../../patterns/replication/index';
import { REGION, REPLICA } from '../kinds';
import type { ReplicaContext, ReplicaDisk } from './state';

/** The newest term with a primary. For each other node: its last entry that this primary has, and its counted losses. */
type Losses = { term: number; nodes: Map<string, { kept: number; counted: number }> };

function lossesOf(ctx: ReplicaContext): Losses {
  return ctx.observer.notes<Losses>(`losses ${ctx.params.group}`, () => ({ term: 0, nodes: new Map() }));
}

function countBeyond(ctx: ReplicaContext, id: string, kept: number, acknowledged: number): void {
  const { nodes } = lossesOf(ctx);
  const before = nodes.get(id)?.counted ?? 0;
  const counted = Math.max(before, acknowledged - kept);
  ctx.count('lostWrites', counted - before);
  nodes.set(id, { kept, counted });
}

/** The node has become primary. */
export function countLostAtPromotion(ctx: ReplicaContext, own: ReplicaDisk): void {
  const losses = lossesOf(ctx);
  if (own.term < losses.term) return;
  losses.term = own.term;
  losses.nodes.delete(ctx.id);
  const others = ctx.places(ctx.params.group).filter((id) => id !== ctx.id);
  for (const node of ctx.observer.nodes.filter(({ id }) => others.includes(id))) {
    const old = diskOf(node, REPLICA) ?? diskOf(node, REGION);
    if (!old) continue;
    const kept = meetingPoint(own.store, { last: lastIndex(old.store), terms: old.store.terms });
    countBeyond(ctx, node.id, kept, old.acknowledged);
  }
}

/** The node has acknowledged a write. It may not know yet that it has been replaced. */
export function countLostAtAnswer(ctx: ReplicaContext, { term, acknowledged }: ReplicaDisk): void {
  const losses = lossesOf(ctx);
  const kept = losses.nodes.get(ctx.id)?.kept;
  if (term < losses.term && kept !== undefined) countBeyond(ctx, ctx.id, kept, acknowledged);
}

/** The node deletes its entries after `kept`. Their places will be used again. */
export function countLostAtDiscard(ctx: ReplicaContext, { acknowledged }: ReplicaDisk, kept: number): void {
  countBeyond(ctx, ctx.id, kept, acknowledged);
  lossesOf(ctx).nodes.delete(ctx.id);
}
