/** A factory of node snapshots for the tests of views. */
import type { NodeSnapshot, NodeView } from '../../../../protocol/messages';

/** The snapshot of a node that is up and has no state machine, unless `overrides` says otherwise. */
export function nodeSnapshot<V extends NodeView>(
  id: string,
  picture: NodeSnapshot<V>['picture'],
  overrides: Partial<NodeSnapshot<V>> = {},
): NodeSnapshot<V> {
  return { id, up: true, mode: null, dial: null, picture, ...overrides };
}
