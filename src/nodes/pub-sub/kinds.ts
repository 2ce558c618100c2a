/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { BrokerState } from './broker/state';
import type { SubscriberState } from './subscriber/state';

export const BROKER = kindName<BrokerState>('broker');
export const SUBSCRIBER = kindName<SubscriberState>('subscriber');
