/** The inside of a queue: the messages that wait, those that it keeps until they are acknowledged, and those that are given up. */
import type { Message } from '../../../kernel/message';
import { US_PER_MS } from '../../../kernel/time';
import type { Entry } from '../../../patterns/work-queue/index';
import { defineInside, type Seen } from '../../serving/insides/contract';
import type { Piece } from '../../serving/insides/instruments';
import { NO_NUMBER } from '../../serving/insides/notes';
import { MOST_ITEMS, type Vessel } from '../../serving/insides/vessel';
import { lasting, listed } from '../../serving/phrases';
import { QUEUE } from '../kinds';
import { deliveryPiece, messageName } from '../pieces';
import { booksOf, type QueueContext, type QueueState } from './state';

type Queue = Seen<QueueState, QueueContext['params']>;

function pileOf<T>(name: string, all: readonly T[], pieceOf: (one: T) => Piece): Vessel {
  const items = all.slice(0, MOST_ITEMS).map(pieceOf);
  return { is: 'vessel', name, holds: 'items', level: all.length, limit: null, items };
}

function pieceOf({ message: { id } }: Entry, look: Piece['look']): Piece {
  return { id, text: messageName(id), look };
}

function waiting({ state }: Queue): Vessel {
  const books = booksOf(state);
  const all = [...books.waiting, ...books.postponed.map(({ entry }) => entry)];
  return pileOf('jobs wait', all, (entry) => pieceOf(entry, entry.attempts > 0 ? 'repeat' : 'asks'));
}

/** The waiting jobs alone and without names, or the place for them while nobody sends any. */
function backlog(seen: Queue): Vessel {
  const pile = waiting(seen);
  const { node, recent } = seen;
  const isUsed =
    pile.level > 0 ||
    recent().some(
      ({ kind, subject }) =>
        kind === 'deliver' && (subject as Message).to === node.id && (subject as Message).request > 0,
    );
  if (!isUsed) return { ...pile, name: 'job goes through the queue', isOff: true };
  return {
    ...pile,
    name: 'jobs are kept until a worker is free',
    items: pile.items?.map((item) => ({ ...item, text: '' })),
  };
}

function kept({ state, params, world }: Queue): Vessel {
  const leases = [...booksOf(state).leases.values()].filter(({ atMostOnce }) => !atMostOnce);
  const down = new Set(world.nodes.flatMap(({ id, up }) => (up ? [] : id)));
  const pile = pileOf('kept until done', leases, ({ entry, holders }) =>
    pieceOf(entry, holders.some((id) => down.has(id)) ? 'wrong' : entry.attempts > 1 ? 'repeat' : 'answers'),
  );
  if (params.delivery === 'atMostOnce' && leases.length === 0)
    return { ...pile, name: 'copy is kept', isOff: true };
  const gone = [...new Set(leases.flatMap(({ holders }) => holders.filter((id) => down.has(id))))];
  const again = leases.filter(({ entry }) => entry.attempts > 1).length;
  if (again > 0) return { ...pile, state: { value: again, says: 'sent again', stress: 'warns' } };
  return gone.length > 0
    ? { ...pile, state: { value: '', says: `${listed(gone)} is down`, stress: 'hurts' } }
    : pile;
}

function givenUp({ state, params }: Queue): Vessel {
  const { lost, dead } = booksOf(state);
  const isLosing = dead.length === 0 && (params.delivery === 'atMostOnce' || lost.size > 0);
  const pile = isLosing
    ? pileOf('jobs lost', [...lost], (id) => ({ id, text: messageName(id), look: 'wrong' }))
    : pileOf('given up', dead, (entry) => pieceOf(entry, 'wrong'));
  return { ...pile, isHarm: true };
}

export const inside = defineInside<QueueState, QueueContext['params']>({
  kind: QUEUE,
  head: ({ params, rate, shows }) =>
    shows.includes('waiting')
      ? { said: NO_NUMBER }
      : {
          said: { value: Math.round(rate('done')), says: 'done/s' },
          setting:
            params.delivery === 'atMostOnce'
              ? 'forgets what it sends'
              : `sends again after ${lasting(params.visibilityTimeoutMs * US_PER_MS)}`,
        },
  parts: {
    messages: (seen) => [waiting(seen), kept(seen), givenUp(seen)],
    waiting: (seen) => (seen.shows.includes('waiting') ? backlog(seen) : null),
  },
  piece: (message, { shows }) =>
    !shows.includes('waiting') && message.type === 'delivery' && message.role === 'request'
      ? deliveryPiece(message)
      : null,
});
