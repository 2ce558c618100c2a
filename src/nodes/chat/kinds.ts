/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { CrowdState } from './chat-crowd/state';
import type { DevicesState } from './chat-devices/state';
import type { GatewayState } from './chat-gateway/state';
import type { HistoryState } from './chat-history/state';
import type { NotifierState } from './chat-notifier/state';
import type { RoomServerState } from './room-server/state';

export const CHAT_CROWD = kindName<CrowdState>('chat-crowd');
export const CHAT_DEVICES = kindName<DevicesState>('chat-devices');
export const CHAT_GATEWAY = kindName<GatewayState>('chat-gateway');
export const CHAT_HISTORY = kindName<HistoryState>('chat-history');
export const CHAT_NOTIFIER = kindName<NotifierState>('chat-notifier');
export const ROOM_SERVER = kindName<RoomServerState>('room-server');
