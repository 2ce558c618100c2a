/** The nodes that take part in transactions, and their results, for the invariants about atomic commit. */
import { diskOf, stateOf, type SeenNode } from '../../../../kernel/index';
import type { ParticipantState } from '../../commit-participant/state';
import type { CommitDisk } from '../../committing';
import { COMMIT_COORDINATOR, COMMIT_PARTICIPANT } from '../../kinds';

/** The disk of a coordinator or participant, whether it is up or down; null for any other node. */
export function commitDiskOf(node: SeenNode): CommitDisk | null {
  return diskOf(node, COMMIT_PARTICIPANT) ?? diskOf(node, COMMIT_COORDINATOR);
}

/** The state of a running participant, otherwise null. */
export function commitPartsOf(node: SeenNode): ParticipantState | null {
  return stateOf(node, COMMIT_PARTICIPANT);
}
