/** The name of the node kind with the type of its state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { PaxosNodeState } from './paxos-server/state';

export const PAXOS_SERVER = kindName<PaxosNodeState>('paxos-server');
