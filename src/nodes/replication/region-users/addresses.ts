import { stateOf, type SeenNode } from '../../../kernel/index';
import { REGION_USERS } from '../kinds';

/** The number of users who send their requests to a region. */
export function usersAt(nodes: readonly SeenNode[], region: string): number {
  return nodes.flatMap((node) => stateOf(node, REGION_USERS)?.addresses ?? []).filter((id) => id === region)
    .length;
}
