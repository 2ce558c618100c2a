/** An opened order desk says what it does with an order. */
import { defineInside } from '../../serving/insides/contract';
import { NO_NUMBER } from '../../serving/insides/notes';
import { ORDER_DESK } from '../kinds';
import type { DeskContext, DeskState } from './state';

export const inside = defineInside<DeskState, DeskContext['params']>({
  kind: ORDER_DESK,
  head: ({ params: { outbox, queue } }) => ({
    setting: `accepts an order once it is in ${outbox ? 'its outbox' : queue}`,
    said: NO_NUMBER,
  }),
  piece: ({ type, role }) =>
    type === 'verdict' && role !== 'reply' ? { text: 'how it ended', look: 'note' } : null,
  wires: (sampled) => sampled.map((wire) => ({ ...wire, pieces: wire.pieces.slice(-1) })),
});
