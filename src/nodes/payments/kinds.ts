/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { AccountLedgerState } from './account-ledger/state';

export const ACCOUNT_LEDGER = kindName<AccountLedgerState>('account-ledger');
