/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { CoordinatorState } from './commit-coordinator/state';
import type { ParticipantState } from './commit-participant/state';

export const COMMIT_COORDINATOR = kindName<CoordinatorState>('commit-coordinator');
export const COMMIT_PARTICIPANT = kindName<ParticipantState>('commit-participant');
