/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { ConsumerState } from './consumer/index';
import type { LedgerState } from './ledger/state';
import type { QueueState } from './queue/state';

export const CONSUMER = kindName<ConsumerState>('consumer');
export const LEDGER = kindName<LedgerState>('ledger');
export const QUEUE = kindName<QueueState>('queue');
