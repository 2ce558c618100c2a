/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { CollectorState } from './collector/state';
import type { StoreState } from './metrics-store/state';

export const COLLECTOR = kindName<CollectorState>('collector');
export const METRICS_STORE = kindName<StoreState>('metrics-store');
