/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { FrontState } from './store-front/state';
import type { StoreShardState } from './store-shard/state';
import type { TaskClientState } from './task-client/state';

export const TASK_CLIENT = kindName<TaskClientState>('task-client');
export const STORE_FRONT = kindName<FrontState>('store-front');
export const STORE_SHARD = kindName<StoreShardState>('store-shard');
