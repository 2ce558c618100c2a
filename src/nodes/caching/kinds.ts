/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { ApplicationState } from './application/state';
import type { CacheNodeState } from './cache/state';
import type { CacheLevelState } from './cache-level/state';
import type { ShadowState } from './shadow-caches/state';

export const APPLICATION = kindName<ApplicationState>('application');
export const CACHE = kindName<CacheNodeState>('cache');
export const CACHE_LEVEL = kindName<CacheLevelState>('cache-level');
export const SHADOW_CACHES = kindName<ShadowState>('shadow-caches');
