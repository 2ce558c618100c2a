/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { ServerState } from './graphql-server/state';

export const GRAPHQL_SERVER = kindName<ServerState>('graphql-server');
