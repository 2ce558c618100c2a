/** The names of node kinds, with the types of their state: for those who look at nodes from outside. */
import { kindName } from '../../kernel/index';
import type { HashRouterState } from './hash-router/state';

export const HASH_ROUTER = kindName<HashRouterState>('hash-router');
