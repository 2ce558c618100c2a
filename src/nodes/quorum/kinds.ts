/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { QuorumNodeState } from './quorum-node/state';
import type { StoreClientState } from './store-client/state';

export const QUORUM_NODE = kindName<QuorumNodeState>('quorum-node');
export const STORE_CLIENT = kindName<StoreClientState>('store-client');
