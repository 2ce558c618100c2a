/** The inside of a server with sessions: the logins in its memory, or else its workers. */
import { kindName } from '../../../kernel/kinds';
import type { Message } from '../../../kernel/message';
import { clientFields } from '../../serving/client-fields';
import { defineInside, type Seen, type Watched } from '../../serving/insides/contract';
import type { Inside, Piece } from '../../serving/insides/instruments';
import { seatsOf, type Seats } from '../../serving/insides/seats';
import { triesOf } from '../../serving/insides/tries';
import { MOST_ITEMS, type Vessel } from '../../serving/insides/vessel';
import type { SessionAnswer } from '../messages';
import type { ServerContext, SessionServerState } from './index';

type Server = Seen<SessionServerState, ServerContext['params']>;

const nameOf = (client: number): string => `u${String(client)}`;

/** The clients whom the server has lately told that it does not know their session. */
function loggedOut(seen: Watched): Set<number> {
  const nameOfTry = (caller: string, { call, attempt }: Message): string => [caller, call, attempt].join();
  const told = new Set(
    seen.recent().flatMap(({ kind, subject }) => {
      const sent = subject as Message<string, Partial<SessionAnswer> | null>;
      const isLost = kind === 'send' && sent.from === seen.node.id && sent.body?.session === 'lost';
      return isLost ? nameOfTry(sent.to, sent) : [];
    }),
  );
  const asked = told.size > 0 ? triesOf(seen, (sent) => told.has(nameOfTry(sent.from, sent))) : [];
  return new Set(asked.map(({ message }) => clientFields(message).client ?? 0));
}

function logins(seen: Server): Vessel | null {
  const { state, params } = seen;
  if (!params.inMemory) return null;
  const lost = loggedOut(seen);
  const items = [...state.sessions]
    .slice(-MOST_ITEMS)
    .map((id): Piece => ({ id, text: nameOf(id), look: lost.has(id) ? 'wrong' : 'asks' }));
  return {
    is: 'vessel',
    name: 'logins in its memory',
    holds: 'items',
    level: state.sessions.size,
    limit: null,
    items,
    ...(lost.size > 0 && { state: { value: lost.size, says: 'users had to log in again', stress: 'hurts' } }),
  };
}

function seats({ state, params, nowUs }: Server): Seats | null {
  if (params.inMemory) return null;
  return seatsOf(state.station, { word: 'worker', limit: params.queueCapacity, nowUs }, (message) => ({
    text: message.type === 'task' ? 'job' : nameOf(clientFields(message).client ?? 0),
    look: 'asks',
  }));
}

function head({ state, params }: Server): Pick<Inside, 'setting' | 'said'> {
  if (params.inMemory || params.store === '') return {};
  const setting = `keeps no logins`;
  return state.asking > 1
    ? { setting, said: { value: state.asking, says: `wait for ${params.store}`, stress: 'warns' } }
    : { setting };
}

export const inside = defineInside<SessionServerState, ServerContext['params']>({
  kind: kindName<SessionServerState>('session-server'),
  head,
  parts: { logins, seats },
  piece: (message, { params }) =>
    message.role === 'request' && message.to === params.store
      ? { text: `${nameOf(clientFields(message).key ?? 0)}?`, look: 'asks' }
      : null,
});
