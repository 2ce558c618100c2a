/** The detail view of a participant: what it holds for one order, and the events that it has sent about it. */
import { ORDER_SAGA } from '../../../patterns/saga/index';
import type { Arrow } from '../../display/details/arrows';
import { defineDetail, type Watched } from '../../display/details/contract';
import { NO_NUMBER, type Log, type LogRows, type LogStep } from '../../display/details/log';
import { participantOf } from '../choreographed-orders';
import { eventsSeen, WORDS, type OrderEventSeen } from '../events-seen';
import { SAGA_PARTICIPANT } from '../kinds';
import { holdingAt, orderSeen, periodOf, type SeenOrder } from '../order-seen';
import type { ParticipantContext } from './state';

type Participant = Watched<ParticipantContext['params']>;

function cellsOf(order: SeenOrder, { node, params: { role } }: Participant): LogStep[] {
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

function holding(seen: Participant): Log {
  const order = orderSeen(seen);
  const entries = (order ? cellsOf(order, seen) : []).map((cell, i) => ({ ...cell, at: i + 1 }));
  const log: LogRows = { is: 'log', form: 'row', group: 'order', rows: [{ entries }], most: 2 };
  return {
    ...log,
    idle: { ...log, rows: [{ entries: [{ at: 1, text: 'no new order|no order', state: 'due' }] }] },
  };
}

const FATES: Readonly<Record<OrderEventSeen['place'], Partial<Arrow>>> = {
  publisher: { fate: 'on-its-way' },
  broker: { fate: 'on-its-way' },
  parked: { fate: 'lost', look: 'wrong', note: 'all attempts failed|gave up' },
  delivered: {},
};

/** The events that this participant has sent about a choreographed order, and those that it has from a broker. */
function arrows(seen: Participant): Arrow[] {
  const {
    node,
    params: { role, broker },
  } = seen;
  return eventsSeen(seen).flatMap(({ publisher, subscriber, name, undo, place }, i): Arrow[] => {
    const event = { text: name, look: undo ? 'repeat' : 'asks', order: i + 1 } as const;
    const fate = FATES[place];
    if (publisher !== role) {
      const isDelivery = subscriber === role && broker !== '' && place !== 'publisher';
      return isDelivery ? [{ from: broker, to: node.id, ...event, ...fate }] : [];
    }
    if (broker !== '') return [{ from: node.id, to: broker, ...event, ...(place === 'publisher' && fate) }];
    const to = participantOf(seen.world.nodes, subscriber)?.id;
    return to === undefined ? [] : [{ from: node.id, to, note: 'event', ...event, ...fate }];
  });
}

export const detail = defineDetail({
  kind: SAGA_PARTICIPANT,
  head: () => ({ said: NO_NUMBER }),
  lasting: { holding },
  arrows,
  period: (seen) => periodOf(orderSeen(seen)),
});
