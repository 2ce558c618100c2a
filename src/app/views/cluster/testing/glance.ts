import type { NodeSnapshot, NodeView } from '../../../../protocol/messages';

/** The data of a node that is up and has no states, unless the test says otherwise. */
export function glance<V extends NodeView>(
  id: string,
  picture: NodeSnapshot<V>['picture'],
  more: Partial<NodeSnapshot<V>> = {},
): NodeSnapshot<V> {
  return { id, up: true, mode: null, dial: null, picture, ...more };
}
