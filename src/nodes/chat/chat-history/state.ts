import type { RoomLog } from '../../../patterns/chat/index';

export type HistoryState = { durable: Map<number, RoomLog> };
