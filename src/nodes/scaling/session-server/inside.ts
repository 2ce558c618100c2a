/** The inside of a server with sessions: the logins that it has or has looked up, and its workers. */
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

const RECENT_SEC = 4;

const nameOf = (client: number): string => `u${String(client)}`;

type Reply = Message<string, Partial<SessionAnswer> | null>;

/** The clients to whom the server has lately sent such a reply, each once. */
function clientsTold(seen: Watched, isSuch: (reply: Reply) => boolean): number[] {
  const nameOfTry = (caller: string, { call, attempt }: Message): string => [caller, call, attempt].join();
  const told = new Set(
    seen.recent().flatMap(({ kind, subject }) => {
      const sent = subject as Reply;
      const isTold = kind === 'send' && sent.from === seen.node.id && sent.role === 'reply' && isSuch(sent);
      return isTold ? nameOfTry(sent.to, sent) : [];
    }),
  );
  const asked = triesOf(seen, (sent) => sent.role === 'request' && told.has(nameOfTry(sent.from, sent)));
  return [...new Set(asked.map(({ message }) => clientFields(message).client ?? 0))];
}

function pileOf(name: string, clients: readonly number[], lookOf: (id: number) => Piece['look']): Vessel {
  const items = clients.slice(-MOST_ITEMS).map((id) => ({ id, text: nameOf(id), look: lookOf(id) }));
  return { is: 'vessel', name, holds: 'items', level: clients.length, limit: null, items };
}

/** Without logins of its own, the users whom it has served or failed in the last seconds. */
function served(seen: Server): Vessel {
  const { store } = seen.params;
  const isRecent = ({ sentAtUs }: Reply): boolean => sentAtUs > seen.nowUs - RECENT_SEC * seen.secondUs;
  const failed = clientsTold(seen, (reply) => isRecent(reply) && reply.status === 'failed');
  if (failed.length > 0)
    return { ...pileOf(`users failed: no answer from ${store}`, failed, () => 'wrong'), isHarm: true };
  const known = clientsTold(seen, (reply) => isRecent(reply) && reply.body?.session === 'known');
  return pileOf(`logins found in ${store}`, known, () => 'answers');
}

function logins(seen: Server): Vessel | null {
  const { state, params } = seen;
  if (!params.inMemory) return params.store === '' ? null : served(seen);
  const lost = clientsTold(seen, ({ body }) => body?.session === 'lost');
  const pile = pileOf('logins in its memory', [...state.sessions], (id) =>
    lost.includes(id) ? 'wrong' : 'asks',
  );
  return lost.length > 0
    ? { ...pile, state: { value: lost.length, says: 'users had to log in again', stress: 'hurts' } }
    : pile;
}

function seats({ state, params, nowUs }: Server): Seats {
  return seatsOf(state.station, { word: 'worker', limit: params.queueCapacity, nowUs }, (message) => ({
    text: message.type === 'task' ? 'job' : nameOf(clientFields(message).client ?? 0),
    look: 'asks',
  }));
}

function head({ state, params }: Server): Pick<Inside, 'setting' | 'said'> {
  if (params.inMemory || params.store === '') return {};
  const setting = 'keeps no logins';
  return state.asking > 1
    ? { setting, said: { value: state.asking, says: `wait for ${params.store}`, stress: 'warns' } }
    : { setting };
}

export const inside = defineInside<SessionServerState, ServerContext['params']>({
  kind: kindName<SessionServerState>('session-server'),
  head,
  parts: { logins, seats },
});
