import type { Asked } from '../../../kernel/index';
import type { Tenure } from '../../../patterns/chat/index';
import type { ChatMessages } from '../messages';

/** While messages wait, one call to the history is under way. `tenure` is null until the room is taken. */
export type Room = { tenure: Tenure | null; waiting: Asked<ChatMessages, 'number'>[] };

export type RoomServerState = { id: string; rooms: Map<number, Room> };
