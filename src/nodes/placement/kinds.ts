/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { HashRouterState } from './hash-router/state';

export const HASH_ROUTER = kindName<HashRouterState>('hash-router');
