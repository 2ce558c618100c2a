/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { AggregateServiceState } from './aggregate-service/state';
import type { EventBusState } from './event-bus/state';
import type { EventStoreState } from './event-store/show';
import type { ProjectionState } from './projection/state';
import type { ReadModelState } from './read-model/state';

export const AGGREGATE_SERVICE = kindName<AggregateServiceState>('aggregate-service');
export const EVENT_BUS = kindName<EventBusState>('event-bus');
export const EVENT_STORE = kindName<EventStoreState>('event-store');
export const PROJECTION = kindName<ProjectionState>('projection');
export const READ_MODEL = kindName<ReadModelState>('read-model');
