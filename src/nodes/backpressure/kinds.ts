/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { StageState } from './stage/state';

export const STAGE = kindName<StageState>('stage');
