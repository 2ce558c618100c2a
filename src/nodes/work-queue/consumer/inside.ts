/** The inside of a consumer: its workers and the messages that it has fetched ahead, or what it took with it when it crashed. */
import { stateOf, type Message } from '../../../kernel/index';
import { defineInside, type Watched } from '../../serving/insides/contract';
import { NO_NUMBER } from '../../serving/insides/notes';
import { seatsOf } from '../../serving/insides/seats';
import type { List, Slots } from '../../serving/insides/slots';
import type { DeliveryBody } from '../../serving/messages';
import { counted } from '../../serving/phrases';
import { CONSUMER, QUEUE } from '../kinds';
import { deliveryPiece, messageName } from '../pieces';
import { booksOf, lostJobs } from '../queue/state';
import type { ConsumerContext, ConsumerState } from './index';

type Params = ConsumerContext['params'];

/** The jobs that went to a consumer that is down now: lost, or still owed by the queue. */
function unfinished({ node, params, named, recent }: Watched<Params>): Slots | null {
  const queue = named(params.queue)
    .flatMap((one) => stateOf(one, QUEUE) ?? [])
    .at(0);
  if (node.up || !queue) return null;
  const [{ leases }, lost] = [booksOf(queue), lostJobs(queue)];
  const [own, again] = [new Set<number>(), new Set<number>()];
  for (const { kind, subject } of recent()) {
    const { type, role, to, body } = subject as Message;
    if (kind !== 'send' || type !== 'delivery' || role !== 'request') continue;
    const { id } = body as DeliveryBody;
    if (to === node.id) own.add(id);
    else if (own.has(id)) again.add(id);
  }
  const held = [...leases.values()].filter(({ holders }) => holders.includes(node.id));
  const kept = held.map(({ entry }) => entry.message.id).filter((id) => !again.has(id));
  const gone = [...own].filter((id) => lost.includes(id));
  const piecesOf = (ids: Iterable<number>, look: List['pieces'][number]['look']): List['pieces'] =>
    [...ids].map((id) => ({ text: messageName(id), look }));
  const isForgotten = held.some(({ atMostOnce }) => atMostOnce);
  const owed: List =
    again.size > 0
      ? { title: 'It never said “done” for these', pieces: piecesOf([...again, ...kept], 'dim') }
      : {
          title: isForgotten ? 'Its jobs have no copy' : 'The queue has its jobs',
          pieces: piecesOf(kept, isForgotten ? 'wrong' : 'answers'),
        };
  const list: List =
    gone.length > 0
      ? {
          title: `${counted(gone.length, 'job')} sent here: lost`,
          stress: 'hurts',
          pieces: piecesOf(gone, 'wrong'),
        }
      : owed;
  return { is: 'slots', slots: [], more: 0, lists: list.pieces.length > 0 ? [list] : [] };
}

export const inside = defineInside<ConsumerState, Params>({
  kind: CONSUMER,
  head: () => ({ setting: 'a consumer', said: NO_NUMBER }),
  parts: {
    seats: ({ state, params, nowUs }) => {
      const all = seatsOf(state.station, { word: 'worker', limit: params.prefetch, nowUs }, deliveryPiece);
      return { ...all, queue: { ...all.queue, says: 'waiting' } };
    },
  },
  lasting: { unfinished },
});
