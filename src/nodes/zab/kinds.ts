/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { ZabNodeState } from './zab-server/state';

export const ZAB_SERVER = kindName<ZabNodeState>('zab-server');
