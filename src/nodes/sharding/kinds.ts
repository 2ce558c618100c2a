/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { ShardState } from './shard/state';
import type { PlannerState } from './shard-planner/state';

export const SHARD = kindName<ShardState>('shard');
export const SHARD_PLANNER = kindName<PlannerState>('shard-planner');
