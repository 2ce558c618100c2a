/** An opened order desk says what it does with an order. It lends an inside to the service that does without a queue. */
import { stateOf } from '../../../kernel/index';
import { defineInside, type Watched } from '../../serving/insides/contract';
import type { Inside } from '../../serving/insides/instruments';
import { NO_NUMBER } from '../../serving/insides/notes';
import { SERVICE } from '../../serving/kinds';
import { inside as service } from '../../serving/service/inside';
import { ORDER_DESK } from '../kinds';
import type { DeskContext, DeskState } from './state';

function direct(seen: Watched): Inside {
  const state = stateOf(seen.node, SERVICE);
  const seats = state && service.parts?.load({ ...seen, state, shows: ['load'] });
  return {
    setting: 'the shop: it calls while the customer waits',
    said: NO_NUMBER,
    strip: { is: 'off', says: ['No queue: nothing keeps an order for later', 'No queue'] },
    instruments: seats ? [seats].flat() : [],
  };
}

export const inside = defineInside<DeskState, DeskContext['params']>({
  kind: ORDER_DESK,
  head: () => ({ setting: 'the shop', said: NO_NUMBER }),
  parts: {
    steps: ({ params: { outbox, queue } }) => ({
      is: 'log',
      form: 'list',
      shows: 'oldest',
      entries: [
        {
          at: 1,
          text: `1. Put the order into ${outbox ? 'the outbox' : queue}|1. Store the order`,
          state: 'settled',
        },
        { at: 2, text: '2. Answer “accepted”', state: 'settled' },
        { at: 3, text: '3. Tell the result later', state: 'settled' },
      ],
    }),
  },
  lends: { direct },
});
