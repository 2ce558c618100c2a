/** Hooks with which a view polls nodes for the data that it draws. That data is the `picture` of a node's snapshot. */
import { useMemo } from 'react';
import type { NodeSnapshot, NodeView } from '../../../protocol/messages';
import { NONE, useLab } from '../../state/run/store';
import { useWorkerQuery } from '../../state/run/use-worker-query';

/**
 * Polls the nodes for the data of the view `V`, a type from a module's `view.ts`. Returns null before the first
 * response, and when `nodes` is empty.
 * @param query the view's parameters, which are passed to each node
 * @param nodes the nodes to poll; null for all nodes with such data
 * @param everyMs as in `useWorkerQuery`
 */
export function useViewData<V extends NodeView>(
  name: V['name'],
  query: V['ask'],
  nodes: readonly string[] | null = null,
  everyMs?: number,
): readonly NodeSnapshot<V>[] | null {
  const request = nodes?.length === 0 ? null : { nodes, of: { name, ask: query } };
  // The nodes return data of exactly the type `V` under this name.
  return useWorkerQuery('glances', request, everyMs) as readonly NodeSnapshot<V>[] | null;
}

/** Ids of the nodes that provide data for a view, optionally in one `role`, whether or not they are present now. */
export function useViewProviders<V extends NodeView>(
  name: V['name'],
  role?: Extract<V['picture'], { role: string }>['role'],
): readonly string[] {
  const nodes = useLab((state) => state.opened?.nodes);
  return useMemo(
    () =>
      nodes
        ?.filter(({ pictures }) =>
          pictures?.some((one) => one.name === name && (role === undefined || one.role === role)),
        )
        .map(({ id }) => id) ?? NONE,
    [nodes, name, role],
  );
}
