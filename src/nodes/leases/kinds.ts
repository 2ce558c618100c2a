/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { FencedStorageState } from './fenced-storage/state';
import type { CandidateState } from './lease-candidate/state';
import type { LockClientState } from './lock-client/state';
import type { LockServiceState } from './lock-service/state';

export const FENCED_STORAGE = kindName<FencedStorageState>('fenced-storage');
export const LEASE_CANDIDATE = kindName<CandidateState>('lease-candidate');
export const LOCK_CLIENT = kindName<LockClientState>('lock-client');
export const LOCK_SERVICE = kindName<LockServiceState>('lock-service');
