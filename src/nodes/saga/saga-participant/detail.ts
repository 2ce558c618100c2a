/** The detail view of a participant: what it holds for one order, and what has become of that. */
import { ORDER_SAGA } from '../../../patterns/saga/index';
import { defineDetail, type Watched } from '../../serving/details/contract';
import { NO_NUMBER, type LogRows, type LogStep } from '../../serving/details/log';
import { SAGA_PARTICIPANT } from '../kinds';
import { orderSeen, type SeenOrder } from '../order-seen';

/** What each service handles, and the words for taking, settling and undoing it. */
const WORDS: Readonly<
  Record<string, readonly [thing: string, taken: string, settled: string, undone: string]>
> = {
  orders: ['order', 'opened', 'confirmed', 'cancelled'],
  payments: ['', 'held', 'charged', 'released'],
  inventory: ['goods', 'reserved', 'picked', 'put back'],
  shipping: ['delivery', 'booked', '', ''],
};

function cellsOf({ saga, price, isAbandoned }: SeenOrder, role: string): LogStep[] {
  const [first, second] = ORDER_SAGA.flatMap(({ at }, i) => (at === role ? saga.steps[i] : []));
  const [thing, taken, settled, undone] = WORDS[role];
  const text = `${thing || price} ${taken}|${taken}`;
  if (first === 'refused') return [{ text: `${thing || price} rejected|rejected`, state: 'waits' }];
  if (first === 'waiting' || first === 'running' || first === 'unknown')
    return [{ text: 'not yet', state: 'due' }];
  if (first === 'undone')
    return [
      { text, state: 'settled' },
      { text: undone || 'undone', state: 'good' },
    ];
  if (undone && (isAbandoned || saga.mode === 'needsPerson')) {
    const why = first === 'stuck' ? 'the undo fails|fails' : `not ${undone}|stays`;
    return [
      { text, state: first === 'stuck' || isAbandoned ? 'harm' : 'settled' },
      { text: why, state: 'gap' },
    ];
  }
  return [
    { text, state: 'fresh' },
    ...(second === 'done' ? [{ text: settled, state: 'fresh' } as const] : []),
  ];
}

function holding(seen: Watched<{ role: string }>): LogRows {
  const order = orderSeen(seen);
  const entries = (order ? cellsOf(order, seen.params.role) : []).map((cell, i) => ({ ...cell, at: i + 1 }));
  return { is: 'log', form: 'row', group: 'order', rows: [{ entries }], most: 2 };
}

export const detail = defineDetail({
  kind: SAGA_PARTICIPANT,
  head: () => ({ said: NO_NUMBER }),
  lasting: { holding },
});
