/** The names of node kinds, with the types of their state: for those who look at nodes from outside. */
import { kindName } from '../../kernel/index';
import type { BrokerState } from './broker/state';
import type { SubscriberState } from './subscriber/state';

export const BROKER = kindName<BrokerState>('broker');
export const SUBSCRIBER = kindName<SubscriberState>('subscriber');
