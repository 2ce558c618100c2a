/** A hook for a protocol's own terminology, such as "term" or "ballot". */
import type { ClusterLabels } from '../../../protocol/messages';
import { useLab } from '../../state/run/store';

/** The default for node kinds that declare no labels: Raft's terms. */
const RAFT_LABELS: ClusterLabels = {
  epoch: 'term',
  leader: 'leader',
  roles: {},
  arc: {
    title: 'The arc is the election timeout',
    text: 'Each message from the leader resets it. When it expires, the server starts an election and requests votes.',
  },
};

/** The labels for the cluster of a node. */
export function useClusterLabels(id: string | undefined): ClusterLabels {
  return useLab(({ opened }) => opened?.nodes.find((node) => node.id === id)?.cluster ?? RAFT_LABELS);
}
