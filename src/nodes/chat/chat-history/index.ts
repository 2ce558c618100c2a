/** The message store of all chat rooms. It also decides which server may write to a room. */
import { counter, defineNode, onOff, real, US_PER_MS, withHarm } from '../../../kernel/index';
import type { Asked, Context, Received, Work } from '../../../kernel/index';
import { append, createRoomLog, restAfter, takeRoom, type RoomLog } from '../../../patterns/chat/index';
import { CHAT_HISTORY } from '../kinds';
import type { ChatMessages } from '../messages';
import type { HistoryState } from './state';

const params = {
  writeMs: real({
    title: 'Write latency',
    help: 'How long it takes to store a message. A room stores one at a time.',
    unit: 'ms',
    min: 0,
    max: 10_000,
    default: 5,
  }),
  fences: onOff({
    title: 'Fencing',
    help: 'Only the server that took over a room last may write to it.',
    default: true,
    breaks: 'A stale room server resumes after a pause, and assigns sequence numbers that are already used.',
  }),
};

type HistoryContext = Context<typeof params, ChatMessages>;

function logOf({ durable }: HistoryState, room: number): RoomLog {
  const log = durable.get(room) ?? createRoomLog();
  durable.set(room, log);
  return log;
}

function onMessage(ctx: HistoryContext, state: HistoryState, message: Received<ChatMessages>): void {
  if (message.type === 'store') ctx.work('write', ctx.params.writeMs * US_PER_MS, message);
  else if (message.type === 'takeRoom')
    ctx.reply(message, 'completed', takeRoom(logOf(state, message.body.room)));
  else if (message.type === 'rest') {
    const log = logOf(state, message.body.room);
    ctx.reply(message, 'completed', { lines: restAfter(log, message.body.cursor ?? log.last - 1) });
  } else if (message.role !== 'note') ctx.reply(message, 'failed');
}

function write(ctx: HistoryContext, state: HistoryState, { data }: Work): void {
  const message = data as Asked<ChatMessages, 'store'>;
  const { room, epoch, line } = message.body;
  const isStored = append(logOf(state, room), epoch, line, ctx.params.fences);
  ctx.count(isStored ? 'stored' : 'fenced');
  if (!isStored) ctx.log(`rejects a write from ${message.from}: room ${room} has a newer owner`);
  ctx.reply(message, isStored ? 'completed' : 'rejected');
}

export const kind = defineNode({
  kind: CHAT_HISTORY,
  title: 'Chat history',
  params,
  metrics: {
    stored: counter('messages', 'messages stored'),
    fenced: withHarm(counter('writes', 'writes from a stale room server rejected'), {
      to: 'capacity',
      one: 'write from a stale room server was rejected',
      many: 'writes from stale room servers were rejected',
    }),
  },
  disk: () => new Map(),
  state: (_ctx: HistoryContext, durable): HistoryState => ({ durable }),
  expects: { received: { store: 'line', takeRoom: 'room', rest: 'cursor' } },
  onMessage,
  works: { write },
  unaffectedBy: { skew: 'keeps no clock' },
});
