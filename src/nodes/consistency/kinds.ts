/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { PeerReplicaState } from './peer-replica/index';
import type { RoamingClientState } from './roaming-client/index';

export const PEER_REPLICA = kindName<PeerReplicaState>('peer-replica');
export const ROAMING_CLIENT = kindName<RoamingClientState>('roaming-client');
