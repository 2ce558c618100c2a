/** Computes which nodes are unreachable because of crashes, pauses and network faults. Pure. */
import type { Clip, SummaryView } from '../../protocol/messages';

type Fault = Pick<Clip['input'], 'action' | 'target'>;
type NodeStatus = Pick<SummaryView, 'id' | 'life' | 'paused' | 'isolated'>;

/** @param from the calling node; with null, reachability is judged from the largest side of a partition */
export function unreachableNodes(
  nodes: readonly NodeStatus[],
  faults: readonly Fault[],
  from: string | null,
): string[] {
  const partitionedIds = new Set(faults.flatMap((fault) => nodesPartitionedBy(fault, from)));
  const isCallerIsolated = nodes.some(({ id, isolated }) => id === from && isolated);
  return nodes
    .filter(
      ({ id, life, paused, isolated }) =>
        isCallerIsolated || life !== 'up' || paused || isolated || partitionedIds.has(id),
    )
    .map(({ id }) => id);
}

function nodesPartitionedBy({ action, target }: Fault, from: string | null): string[] {
  if (action === 'cut') {
    const ends = target.split(/<?->/);
    return from !== null && ends.includes(from) ? ends.filter((id) => id !== from) : [];
  }
  if (action !== 'partition') return [];
  const sides = target.split('|').map((side) => side.split(',').map((id) => id.trim()));
  const ownSide = sides
    .toSorted((a, b) => b.length - a.length)
    .find((side) => from === null || side.includes(from));
  return ownSide ? sides.filter((side) => side !== ownSide).flat() : [];
}
