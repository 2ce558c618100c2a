/** The grid on which the builder puts nodes. A run reads the arrangement of a drawing back from it. */
import type { Lab } from '../lab/types';
import type { Scenario } from './types';

/**
 * A card stands at a multiple of `lane`. Replicas or shards stand one `inner` step behind their router, and a witness
 * or planner two. No lab has rows of this odd height, so it tells what the builder has arranged.
 */
export const GRID = { lane: 330, row: 151, inner: 110 };

/** The positions of the nodes, if the builder has arranged them. */
export function drawingOf({ nodes }: Pick<Scenario, 'nodes'>): Lab['drawing'] {
  const isOnGrid = nodes.every(({ at: [x, y] }) => x >= 0 && x % GRID.inner === 0 && y % GRID.row === 0);
  return isOnGrid && new Set(nodes.map(({ at }) => at.join())).size > 1
    ? Object.fromEntries(nodes.map(({ id, at }) => [id, at]))
    : undefined;
}
