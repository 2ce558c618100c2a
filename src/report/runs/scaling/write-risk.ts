/** Finds the faults that can lose a few acknowledged writes, which a scaled-down copy may be too small to show. */
import { namesIn } from '../../../kernel/shared/params';
import type { Simulation } from '../../../kernel/simulation';
import type { SimNode } from '../../../kernel/world';

/** Whether losing this node can: it is an asynchronous primary, or holds messages of which there is no other copy. */
export function holdsOnlyCopy({ model, world }: Simulation, node: SimNode, isLeader: boolean): boolean {
  if (!world.nodes.some(({ params }) => Number(params.writeRatio) > 0)) return false;
  const { waitsFor, memoryOnly, takesFrom } = model.nodes[node.index].params;
  const hasReplicas = (model.groups.get(model.nodes[node.index].group)?.length ?? 0) > 1;
  const feeds = namesIn({ many: true }, takesFrom || '');
  return (
    (isLeader && hasReplicas && waitsFor === 'none') ||
    memoryOnly === true ||
    model.nodes.some(
      ({ id, group, params }) =>
        params.delivery === 'atMostOnce' && (feeds.includes(id) || feeds.includes(group)),
    )
  );
}
