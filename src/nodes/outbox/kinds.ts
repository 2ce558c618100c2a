/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { OutboxDatabaseState } from './outbox-database/state';
import type { PublishingState } from './publishing-service/state';
import type { RelayState } from './relay/state';

export const OUTBOX_DATABASE = kindName<OutboxDatabaseState>('outbox-database');
export const PUBLISHING_SERVICE = kindName<PublishingState>('publishing-service');
export const RELAY = kindName<RelayState>('relay');
