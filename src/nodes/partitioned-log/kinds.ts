/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { CoordinatorState } from './group-coordinator/state';
import type { BrokerState } from './log-broker/state';
import type { LogConsumerState } from './log-consumer/state';
import type { ControllerState } from './log-controller/state';
import type { ProducerState } from './log-producer/lanes';
import type { ResultsState } from './results/state';

export const GROUP_COORDINATOR = kindName<CoordinatorState>('group-coordinator');
export const LOG_BROKER = kindName<BrokerState>('log-broker');
export const LOG_CONSUMER = kindName<LogConsumerState>('log-consumer');
export const LOG_CONTROLLER = kindName<ControllerState>('log-controller');
export const LOG_PRODUCER = kindName<ProducerState>('log-producer');
export const RESULTS = kindName<ResultsState>('results');
