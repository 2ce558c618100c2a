/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { BalancerNodeState } from './balancer/state';

export const BALANCER = kindName<BalancerNodeState>('balancer');
