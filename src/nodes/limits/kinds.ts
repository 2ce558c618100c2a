/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { StoreState } from './counter-store/state';
import type { GatewayState } from './gateway/state';

export const COUNTER_STORE = kindName<StoreState>('counter-store');
export const GATEWAY = kindName<GatewayState>('gateway');
