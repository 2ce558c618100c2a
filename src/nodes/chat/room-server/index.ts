/**
 * A room server: assigns sequence numbers to the messages of its chat rooms. It stores each message before it sends it
 * to the gateways.
 */
import { choice, counter, defineNode, isAnswered, isGood, ref, withHarm } from '../../../kernel/index';
import type { Context, Ended, Received } from '../../../kernel/index';
import { advance, eventOf, isRepeat, type RoomMessage } from '../../../patterns/chat/index';
import { timeout } from '../../toolkit/traits/timeout';
import { ROOM_SERVER } from '../kinds';
import type { ChatMessages } from '../messages';
import { TIMEOUTS_MS } from '../timeouts';
import type { RoomServerState, Room } from './state';

const params = {
  history: ref({ title: 'History', help: 'The store of the rooms.' }),
  gateways: ref({ title: 'Gateways', help: 'The group that gets each numbered message.' }),
  events: ref({ title: 'Events', help: 'The queue that gets an event for each message.' }),
  schema: choice({
    title: 'Event schema',
    help: 'The schema version of the event that tells other services of a message.',
    options: [
      { value: 'v1', title: 'v1', help: 'room, sender and text' },
      { value: 'v2', title: 'v2, adds a field', help: 'also the number of the message' },
      { value: 'v2Renamed', title: 'v2, renames a field', help: 'also calls the text “content”' },
    ],
    default: 'v1',
  }),
};

type ServerContext = Context<typeof params, ChatMessages>;

type Step = { room: number; line: RoomMessage | null };

/** Further messages of a room are refused. */
const MOST_WAITING = 100;

function onMessage(ctx: ServerContext, state: RoomServerState, message: Received<ChatMessages>): void {
  if (message.type !== 'number') {
    if (message.role !== 'note') ctx.reply(message, 'failed');
    return;
  }
  const room = state.rooms.get(message.body.room) ?? { tenure: null, waiting: [] };
  state.rooms.set(message.body.room, room);
  if (room.waiting.length >= MOST_WAITING) ctx.reply(message, 'rejected');
  else if (room.waiting.push(message) === 1) goOn(ctx, room);
}

/** Takes the room if need be, answers repeats, and stores the next new message. */
function goOn(ctx: ServerContext, { tenure, waiting }: Room): void {
  for (let first = waiting.at(0); first; first = waiting.at(0)) {
    const { room, draft, given } = first.body;
    const options = { policies: 'store', request: first.request };
    if (!tenure) {
      ctx.call(ctx.params.history, 'takeRoom', { room }, { ...options, data: { room, line: null } });
      return;
    }
    if (!isRepeat(tenure, draft)) {
      const line: RoomMessage = {
        $shared: true,
        ...draft,
        ...(given ?? { number: tenure.last + 1, by: ctx.id }),
      };
      const question = { room, epoch: tenure.epoch, line };
      ctx.call(ctx.params.history, 'store', question, { ...options, data: { room, line } });
      return;
    }
    ctx.count('repeats');
    ctx.reply(first, 'completed');
    waiting.shift();
  }
}

function onOutcome(ctx: ServerContext, state: RoomServerState, end: Ended<ChatMessages>): void {
  if (end.type === 'posted') {
    if (!isGood(end.status)) ctx.count('eventsFailed');
    return;
  }
  const { room: id, line } = end.data as Step;
  const room = state.rooms.get(id);
  if (!room) return;
  if (end.type === 'takeRoom' && isAnswered(end)) {
    room.tenure = { ...end.answer, serials: new Map(end.answer.serials) };
    ctx.log(`takes over room ${id} and resumes at sequence number ${end.answer.last + 1}`);
  } else if (line && room.tenure && isGood(end.status)) {
    advance(room.tenure, line);
    announce(ctx, id, line);
    for (const message of room.waiting.splice(0, 1)) ctx.reply(message, 'completed');
  } else {
    // The last number is unknown now. Taking the room again tells it, and fences a write that is still under way.
    room.tenure = null;
    for (const message of room.waiting.splice(0)) ctx.reply(message, 'failed');
  }
  goOn(ctx, room);
}

function announce(ctx: ServerContext, room: number, line: RoomMessage): void {
  const { gateways, events, schema } = ctx.params;
  ctx.count('numbered');
  for (const gateway of ctx.members(gateways)) ctx.send(gateway, 'numbered', { room, line });
  if (events !== '') ctx.call(events, 'posted', eventOf(schema, room, line), { policies: 'store' });
}

export const kind = defineNode({
  kind: ROOM_SERVER,
  title: 'Room server',
  params,
  metrics: {
    numbered: counter('messages', 'messages numbered and stored'),
    eventsFailed: withHarm(counter('events', 'events that the queue did not acknowledge', 'less'), {
      to: 'data',
      one: 'event for notifications may be lost',
      many: 'events for notifications may be lost',
    }),
    repeats: counter('messages', 'duplicates detected by message ID'),
  },
  traits: [timeout('store', TIMEOUTS_MS.store)],
  state: (ctx: ServerContext): RoomServerState => ({ id: ctx.id, rooms: new Map() }),
  expects: { received: { number: 'draft' }, answers: { takeRoom: 'serials' } },
  onMessage,
  onOutcome,
  noteMeaning: () => 'news',
  unaffectedBy: { skew: 'compares no clocks', slow: 'only counts; the history does the work' },
});
