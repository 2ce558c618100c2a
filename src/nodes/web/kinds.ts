/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { WebAppState } from './web-app/state';
import type { WebUsersState } from './web-users/state';

export const WEB_APP = kindName<WebAppState>('web-app');
export const WEB_USERS = kindName<WebUsersState>('web-users');
