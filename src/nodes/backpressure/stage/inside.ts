/** The inside of a stage: the items in its buffer, and its workers. */
import type { Message } from '../../../kernel/message';
import { buffered } from '../../../patterns/backpressure/index';
import { defineInside, type Seen, type Watched } from '../../serving/insides/contract';
import type { Inside, Piece, Said, Wire } from '../../serving/insides/instruments';
import { lookOf } from '../../serving/insides/pieces';
import { MOST_ITEMS, type Vessel } from '../../serving/insides/vessel';
import { counted } from '../../serving/phrases';
import { STAGE } from '../kinds';
import type { StageContext, StageState } from './state';

type Stage = Seen<StageState, StageContext['params']>;

const SETTINGS: Readonly<Record<StageContext['params']['policy'], string>> = {
  block: 'blocks when full',
  dropNewest: 'drops the newest when full',
  dropOldest: 'drops the oldest when full',
  shed: 'refuses when full',
  credits: 'asks only for what fits',
  unbounded: 'takes all that comes',
};

const nameOf = (request: number): string => String(request % 1000);

function head({ params, rate }: Stage): Pick<Inside, 'setting' | 'said'> {
  return { setting: SETTINGS[params.policy], said: { value: Math.round(rate('worked')), says: '/s' } };
}

function buffer({ state, params }: Stage): Vessel {
  const { items, head: first } = state.buffer;
  const { workers, busy, blocked } = state;
  const isBounded = params.policy !== 'unbounded';
  const waiting = items.slice(first, first + MOST_ITEMS).filter((item) => item !== null);
  const isHeld = blocked >= params.workers;
  // Any other blocked worker only waits for the receipt of its item.
  const isBlocked = (worker: number): boolean =>
    isHeld || state.outgoing.some((one) => one.worker === worker);
  const said: Said = isHeld
    ? { value: '', says: `${counted(blocked, 'worker')} held back`, stress: 'warns' }
    : { value: '', says: `${String(busy)} of ${counted(params.workers, 'worker')} busy` };
  return {
    is: 'vessel',
    name: 'items waiting',
    holds: 'items',
    level: buffered(state.buffer),
    limit: isBounded ? params.bound : null,
    ...(!isBounded && { mark: { level: params.bound, says: 'no limit' } }),
    items: waiting.map(({ request }, i): Piece => {
      const look = !isBounded && i >= params.bound ? 'wrong' : 'asks';
      return { id: `${String(request)} ${String(first + i)}`, text: nameOf(request), look };
    }),
    workers: {
      said,
      states: Array.from({ length: Math.min(12, params.workers) }, (_, i) =>
        isBlocked(i) ? 'blocked' : workers[i] ? 'busy' : 'free',
      ),
    },
  };
}

function piece(
  message: Message,
  { params }: Watched<StageContext['params']>,
): Pick<Piece, 'text' | 'look'> | null {
  const { role, type, request, status } = message;
  if (type === 'demand') return params.policy === 'unbounded' ? null : { text: 'send more', look: 'note' };
  if (role === 'request') return { text: nameOf(request), look: 'asks' };
  return role === 'reply' && status === 'rejected' ? { text: '', look: lookOf(message) } : null;
}

function saidOf({ from, pieces }: Wire, { node, rate }: Watched): Wire['said'] {
  const isRefusing = from === node.id && pieces.some(({ look }) => look === 'refused');
  return isRefusing ? { value: Math.round(rate('refused')), says: 'refused/s', stress: 'warns' } : undefined;
}

export const inside = defineInside<StageState, StageContext['params']>({
  kind: STAGE,
  head,
  parts: { buffer },
  piece,
  wires: (sampled, seen) => sampled.map((wire) => ({ ...wire, said: saidOf(wire, seen) })),
});
