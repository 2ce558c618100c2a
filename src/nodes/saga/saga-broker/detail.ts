/** The detail view of a broker: the events of one order that it has stored. */
import { defineDetail, type Watched } from '../../display/details/contract';
import { NO_NUMBER, type Log, type LogEntry, type LogList } from '../../display/details/log';
import { eventsSeen } from '../events-seen';
import { SAGA_BROKER } from '../kinds';
import { isChoreographed, orderSeen, periodOf } from '../order-seen';

const LOOKS = {
  broker: { state: 'tentative', end: 'queued' },
  parked: { state: 'harm', end: 'dead letter' },
  delivered: { state: 'settled', end: 'delivered' },
} as const;

function events(seen: Watched): Log {
  const entries = eventsSeen(seen).flatMap(({ name, place }, at): LogEntry[] =>
    place === 'publisher' ? [] : [{ at, text: name, ...LOOKS[place] }],
  );
  const list: LogList = {
    is: 'log',
    form: 'list',
    entries,
    shows: 'oldest',
    empty: 'no event of this order|no event',
  };
  return { ...list, idle: { ...list, entries: [], empty: 'no new event|no event' } };
}

export const detail = defineDetail({
  kind: SAGA_BROKER,
  head: () => ({ said: NO_NUMBER }),
  lasting: { events },
  period: (seen) => (isChoreographed(seen) ? periodOf(orderSeen(seen)) : undefined),
});
