/** The inside of a consumer: its workers, and the messages that it has fetched ahead. */
import { kindName } from '../../../kernel/kinds';
import { defineInside } from '../../serving/insides/contract';
import { seatsOf } from '../../serving/insides/seats';
import { deliveryPiece } from '../pieces';
import type { ConsumerContext, ConsumerState } from './index';

export const inside = defineInside<ConsumerState, ConsumerContext['params']>({
  kind: kindName<ConsumerState>('consumer'),
  parts: {
    seats: ({ state, params, nowUs }) => {
      const all = seatsOf(state.station, { word: 'worker', limit: params.prefetch, nowUs }, deliveryPiece);
      return { ...all, queue: { ...all.queue, says: 'fetched' } };
    },
  },
});
