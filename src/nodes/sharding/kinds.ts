/** The names of node kinds, with the types of their state: for those who look at nodes from outside. */
import { kindName } from '../../kernel/index';
import type { ShardState } from './shard/state';
import type { PlannerState } from './shard-planner/state';

export const SHARD = kindName<ShardState>('shard');
export const SHARD_PLANNER = kindName<PlannerState>('shard-planner');
