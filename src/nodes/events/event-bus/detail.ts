/** The detail view of a bus: the payments that the store has, and that are still on their way to a read model. */
import { defineDetail, type Watched } from '../../serving/details/contract';
import { NO_NUMBER, type LogEntry, type LogList } from '../../serving/details/log';
import { amountOf, followedChange, paymentsSeen } from '../own-change';

function underWay(seen: Watched): LogList {
  const own = followedChange(seen);
  const entries = paymentsSeen(seen)
    .filter(({ isApplied }) => own && !isApplied)
    .map(({ at, event }): LogEntry => {
      const isFollowed = at === own?.at;
      return {
        at,
        text: amountOf(event),
        ...(isFollowed && { end: 'yours' }),
        state: isFollowed ? 'fresh' : 'late',
        isFollowed,
      };
    });
  return {
    is: 'log',
    form: 'list',
    name: own?.isMissing ? 'at your read' : 'in flight',
    entries,
    empty: 'no payment',
  };
}

export const detail = defineDetail({
  kind: 'event-bus',
  head: () => ({ said: NO_NUMBER }),
  lasting: { underWay },
});
