/** Hooks with which a view polls nodes for the data that it draws (their *pictures*). */
import { useMemo } from 'react';
import type { NodeSnapshot, NodeView } from '../../../protocol/messages';
import { NONE, useLab } from '../../state/run/store';
import { useWorkerQuery } from '../../state/run/use-worker-query';

/**
 * The data `V` from the nodes for a view, updated regularly. The type comes from a `view.ts`. The result is null
 * before the first answer, and when there is nothing to ask.
 * @param nodes the nodes to ask; null for all nodes with such data
 * @param everyMs as in `useWorkerQuery`
 */
export function usePictures<V extends NodeView>(
  name: V['name'],
  ask: V['ask'],
  nodes: readonly string[] | null = null,
  everyMs?: number,
): readonly NodeSnapshot<V>[] | null {
  const wanted = nodes?.length === 0 ? null : { nodes, of: { name, ask } };
  // The nodes return data of exactly the type `V` under this name.
  return useWorkerQuery('glances', wanted, everyMs) as readonly NodeSnapshot<V>[] | null;
}

/** Ids of the nodes that give a picture, or one part of it, whether they are present or not. */
export function useGivers<V extends NodeView>(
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
