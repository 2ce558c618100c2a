/** The keys and nodes of hash routers, for the invariants about placement. */
import { stateOf, type Message, type SeenNode, type SeenWorld } from '../../../../kernel/index';
import { HASH_ROUTER } from '../../kinds';
import type { RouterRequest } from '../../messages';
import type { HashRouterState } from '../../hash-router/index';

/** A router that runs, with its layout and its nodes. */
export interface Router extends Pick<HashRouterState, 'layout' | 'nodes'> {
  node: SeenNode;
}

/** The router at a node; null for a node of another kind, and for a router that is down. */
function routerOf(node: SeenNode): Router | null {
  const state = stateOf(node, HASH_ROUTER);
  return state && { node, layout: state.layout, nodes: state.nodes };
}

/** All routers that run. */
export function routersOf(world: SeenWorld): Router[] {
  return world.nodes.flatMap((node) => routerOf(node) ?? []);
}

/** The router that sends this request to one of its nodes; null for all other messages. */
export function routerSending(world: SeenWorld, message: Message): Router | null {
  if (message.role !== 'request') return null;
  const router = routerOf(world.nodes[world.links[message.link].from]);
  return router?.nodes.some(({ id }) => id === message.to) === true ? router : null;
}

/** The key of a request; 0 for a request without a key. */
export function keyOf({ body }: RouterRequest): number {
  return body?.key ?? 0;
}
