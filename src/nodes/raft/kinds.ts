/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { ClientState } from './raft-client/state';
import type { RaftNodeState } from './raft-server/state';

export const RAFT_CLIENT = kindName<ClientState>('raft-client');
export const RAFT_SERVER = kindName<RaftNodeState>('raft-server');
