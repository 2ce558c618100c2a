/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { DeskState } from './order-desk/state';
import type { StatusClientState } from './status-client/state';

export const ORDER_DESK = kindName<DeskState>('order-desk');
export const STATUS_CLIENT = kindName<StatusClientState>('status-client');
