/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { CheckedServiceState } from './checked-service/state';
import type { OrchestratorState } from './orchestrator/state';

export const CHECKED_SERVICE = kindName<CheckedServiceState>('checked-service');
export const ORCHESTRATOR = kindName<OrchestratorState>('orchestrator');
