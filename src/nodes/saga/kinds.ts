/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { OrchestratorState } from './saga-orchestrator/state';
import type { ParticipantState } from './saga-participant/state';

export const SAGA_ORCHESTRATOR = kindName<OrchestratorState>('saga-orchestrator');
export const SAGA_PARTICIPANT = kindName<ParticipantState>('saga-participant');
