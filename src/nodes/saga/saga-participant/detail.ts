/** The detail view of a participant: what it holds for one order, and what has become of that. */
import { ORDER_SAGA } from '../../../patterns/saga/index';
import { defineDetail, type Watched } from '../../serving/details/contract';
import { NO_NUMBER, type LogRows, type LogStep } from '../../serving/details/log';
import { SAGA_PARTICIPANT } from '../kinds';
import { holdingAt, orderSeen, type SeenOrder } from '../order-seen';

/** What each service handles, and the words for taking, settling and undoing it. */
const WORDS: Readonly<
  Record<string, readonly [thing: string, taken: string, settled: string, undone: string]>
> = {
  orders: ['order', 'opened', 'confirmed', 'cancelled'],
  payments: ['', 'held', 'charged', 'released'],
  inventory: ['goods', 'reserved', 'picked', 'put back'],
  shipping: ['delivery', 'booked', '', ''],
};

function cellsOf(order: SeenOrder, { node, params: { role } }: Watched<{ role: string }>): LogStep[] {
  const { saga, price, isAbandoned } = order;
  const [held, step] = [holdingAt(node, order), saga.steps[ORDER_SAGA.findIndex(({ at }) => at === role)]];
  const [thing, taken, settled, undone] = WORDS[role];
  const text = `${thing || price} ${taken}|${taken}`;
  if (held === undefined || held === 'never') {
    const isOpen = step === 'running' || (step === 'waiting' && saga.mode === 'forward');
    return [{ text: isOpen ? 'not yet' : 'nothing done|nothing', state: 'due' }];
  }
  if (held === 'refused') return [{ text: `${thing || price} rejected|rejected`, state: 'waits' }];
  if (held === 'back')
    return [
      { text, state: 'settled' },
      { text: undone || 'undone', state: 'good' },
    ];
  if (held === 'held' && (isAbandoned || saga.mode === 'needsPerson')) {
    const left = isAbandoned ? `not ${undone}|stays` : 'needs a manual fix|stays';
    const why = step === 'stuck' ? 'the undo fails|fails' : left;
    return [
      { text, state: step === 'stuck' || isAbandoned ? 'harm' : 'settled' },
      { text: why, state: 'gap' },
    ];
  }
  return [
    { text, state: 'fresh' },
    ...(held === 'taken' && settled ? [{ text: settled, state: 'fresh' } as const] : []),
  ];
}

function holding(seen: Watched<{ role: string }>): LogRows {
  const order = orderSeen(seen);
  const entries = (order ? cellsOf(order, seen) : []).map((cell, i) => ({ ...cell, at: i + 1 }));
  return { is: 'log', form: 'row', group: 'order', rows: [{ entries }], most: 2 };
}

export const detail = defineDetail({
  kind: SAGA_PARTICIPANT,
  head: () => ({ said: NO_NUMBER }),
  lasting: { holding },
});
