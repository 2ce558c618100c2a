/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { UpdatersState } from './updaters/state';

export const UPDATERS = kindName<UpdatersState>('updaters');
