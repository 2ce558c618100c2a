/** The detail view of a participant: what it holds for one order, and the events that it has sent about it. */
import { ORDER_SAGA } from '../../../patterns/saga/index';
import type { Arrow } from '../../serving/details/arrows';
import { defineDetail, type Watched } from '../../serving/details/contract';
import { NO_NUMBER, type LogRows, type LogStep } from '../../serving/details/log';
import { participantOf } from '../choreographed-orders';
import { SAGA_PARTICIPANT } from '../kinds';
import { holdingAt, isChoreographed, orderSeen, periodOf, type SeenOrder } from '../order-seen';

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

/** An event is named after what its sender has done in this step. */
function eventName(step: number, outcome: 'done' | 'refused' | 'undone'): string {
  const { at, does } = ORDER_SAGA[step];
  const [thing, taken, settled, undone] = WORDS[at];
  const verb = { done: does === 'settle' ? settled : taken, refused: 'rejected', undone }[outcome];
  return `${thing || 'money'} ${verb}|${verb}`;
}

const IN_FLIGHT: Partial<Arrow> = { fate: 'on-its-way' };
const ESCALATED: Partial<Arrow> = { fate: 'lost', look: 'wrong', note: 'all attempts failed|gave up' };

/** The events that this participant has sent about a choreographed order. */
function arrows(seen: Watched<{ role: string }>): Arrow[] {
  const steps = (isChoreographed(seen) ? orderSeen(seen)?.saga.steps : undefined) ?? [];
  const refused = steps.indexOf('refused');
  const eventTo = (step: number, label: Omit<Arrow, 'from' | 'to'>): Arrow[] => {
    const receiver = participantOf(seen.world.nodes, ORDER_SAGA[step].at);
    return receiver ? [{ from: seen.node.id, to: receiver.id, note: 'event', ...label }] : [];
  };
  const forward = (step: number): Arrow[] => {
    const next = steps.at(step + 1) ?? 'waiting';
    if (next === 'waiting') return [];
    const fate = next === 'running' ? IN_FLIGHT : next === 'stuck' && refused < 0 ? ESCALATED : {};
    return eventTo(step + 1, { text: eventName(step, 'done'), look: 'asks', order: step + 1, ...fate });
  };
  const backward = (step: number): Arrow[] => {
    const [own, previous] = [steps[step], steps[step - 1]];
    if (step === 0 || previous === 'done' || (own !== 'refused' && own !== 'undone')) return [];
    const fate = previous === 'undoing' ? IN_FLIGHT : previous === 'stuck' ? ESCALATED : {};
    return eventTo(step - 1, {
      text: eventName(step, own),
      look: 'repeat',
      order: 2 * refused + 1 - step,
      ...fate,
    });
  };
  return steps.flatMap((_, step) =>
    ORDER_SAGA[step].at === seen.params.role ? [...forward(step), ...backward(step)] : [],
  );
}

export const detail = defineDetail({
  kind: SAGA_PARTICIPANT,
  head: () => ({ said: NO_NUMBER }),
  lasting: { holding },
  arrows,
  period: (seen) => (isChoreographed(seen) ? periodOf(orderSeen(seen)) : undefined),
});
