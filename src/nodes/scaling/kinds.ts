/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { ScalerState } from './autoscaler/index';
import type { BatchJobState } from './batch-job/state';

export const AUTOSCALER = kindName<ScalerState>('autoscaler');
export const BATCH_JOB = kindName<BatchJobState>('batch-job');
