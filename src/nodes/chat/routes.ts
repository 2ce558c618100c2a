/** Where the gateways send the rooms, as an observer sees it. */
import { stateOf, type SeenNode } from '../../kernel/index';
import { CHAT_GATEWAY } from './kinds';

/** The rooms whose messages a gateway sends to this server. */
export function roomsAt(nodes: readonly SeenNode[], server: string): number[] {
  const routes = nodes.flatMap((node) => [...(stateOf(node, CHAT_GATEWAY)?.routes ?? [])]);
  return [...new Set(routes.flatMap(([room, to]) => (to === server ? [room] : [])))].sort((a, b) => a - b);
}
