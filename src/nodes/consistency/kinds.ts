/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { PeerReplicaState } from './peer-replica/state';
import type { RoamingClientState } from './roaming-client/state';

export const PEER_REPLICA = kindName<PeerReplicaState>('peer-replica');
export const ROAMING_CLIENT = kindName<RoamingClientState>('roaming-client');
