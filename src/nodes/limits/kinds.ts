/** The names of node kinds, with the types of their state: for those who look at nodes from outside. */
import { kindName } from '../../kernel/index';
import type { StoreState } from './counter-store/state';
import type { GatewayState } from './gateway/state';

export const COUNTER_STORE = kindName<StoreState>('counter-store');
export const GATEWAY = kindName<GatewayState>('gateway');
