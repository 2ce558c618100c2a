/** The names of the node kinds with the types of their states, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { ClientState } from './pbft-client/state';
import type { ReplicaState } from './pbft-replica/state';

export const PBFT_REPLICA = kindName<ReplicaState>('pbft-replica');
export const PBFT_CLIENT = kindName<ClientState>('pbft-client');
