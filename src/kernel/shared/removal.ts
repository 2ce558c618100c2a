/** When a node can be removed from its group. The page imports this, so it has no dependencies. */

/** `admitting` and `releasing` wait for the kind, and `draining` for the node's last requests. */
export type ScalingPhase = 'admitting' | 'releasing' | 'draining';

/** What decides whether a node can be removed. */
export interface RemovalFacts {
  id: string;
  up: boolean;
  paused: boolean;
  scaling: ScalingPhase | null;
}

/** Why a present node cannot be removed now, or null. The page disables its buttons by the same rule. */
export function removalProblem(node: RemovalFacts, group: readonly RemovalFacts[]): string | null {
  const { id, up, paused, scaling } = node;
  if (scaling !== null) return `${id} is still being ${scaling === 'admitting' ? 'added' : 'removed'}.`;
  if (!up) return `${id} is down.`;
  if (paused) return `${id} is paused.`;
  const hasOther = group.some((one) => one.id !== id && one.up && !one.paused && one.scaling === null);
  return hasOther ? null : `${id} is the last one in service.`;
}
