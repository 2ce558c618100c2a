/**
 * The detail view of an order desk: what it does with an order. It also provides one for the service that has no queue.
 */
import { defineDetail, type Watched } from '../../serving/details/contract';
import type { CardDetail } from '../../serving/details/widgets';
import type { LogList } from '../../serving/details/log';
import { NO_NUMBER } from '../../serving/details/notes';
import { MOST_ITEMS, type Vessel } from '../../serving/details/vessel';
import { ORDER_DESK } from '../kinds';
import type { DeskContext, DeskState } from './state';

function direct({ node, world, count, nowUs, secondUs }: Watched): CardDetail {
  const clients = world.nodes.filter(({ params }) => params.to === node.id);
  const failed = (overUs: number): number =>
    Math.round(clients.reduce((sum, { id }) => sum + count(`${id}.failures`, overUs), 0));
  const callees = String(node.params.calls).split(' ');
  const down = world.nodes.find(({ id, up }) => callees.includes(id) && !up);
  const steps: LogList = {
    is: 'log',
    form: 'list',
    shows: 'oldest',
    most: 3,
    isSpread: true,
    entries: [
      { at: 1, text: '1. Make each call|1. Call', state: 'settled' },
      down
        ? { at: 2, text: `2. Wait for ${down.id}, time out|2. Time out`, state: 'waits' }
        : { at: 2, text: '2. Wait for the response|2. Wait', state: 'settled' },
      failed(2 * secondUs) > 0
        ? { at: 3, text: '3. Return “failed”', state: 'harm' }
        : { at: 3, text: '3. Return “done”', state: 'settled' },
    ],
  };
  const level = failed(nowUs);
  const lost: Vessel = {
    is: 'vessel',
    name: 'orders failed',
    holds: 'items',
    level,
    limit: null,
    isDamage: true,
    items: Array.from({ length: Math.min(level, MOST_ITEMS) }, (_, id) => ({ id, text: '', look: 'wrong' })),
  };
  return {
    noun: 'API',
    setting: 'calls while the customer waits',
    said: NO_NUMBER,
    strip: { is: 'off', says: ['No queue: a failed order is lost', 'No queue'] },
    widgets: [lost, steps],
  };
}

export const detail = defineDetail<DeskState, DeskContext['params']>({
  kind: ORDER_DESK,
  head: () => ({ noun: 'API', setting: 'responds at once', said: NO_NUMBER }),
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
        { at: 2, text: '2. Return “accepted”', state: 'settled' },
        { at: 3, text: '3. Report the result later', state: 'settled' },
      ],
    }),
  },
  lends: { direct },
});
