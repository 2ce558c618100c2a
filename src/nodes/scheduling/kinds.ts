/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { JobStoreState } from './job-store/state';
import type { ResultStorageState } from './result-storage/state';
import type { SchedulerState } from './scheduler/state';

export const JOB_STORE = kindName<JobStoreState>('job-store');
export const RESULT_STORAGE = kindName<ResultStorageState>('result-storage');
export const SCHEDULER = kindName<SchedulerState>('scheduler');
