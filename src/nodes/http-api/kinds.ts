/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { ClientState } from './api-client/state';
import type { ApiState } from './api-service/state';

export const API_SERVICE = kindName<ApiState>('api-service');
export const API_CLIENT = kindName<ClientState>('api-client');
