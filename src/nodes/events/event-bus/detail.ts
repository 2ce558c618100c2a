/** The detail view of a bus: the payments that it has received, and that the read model has not applied yet. */
import { diskOf } from '../../../kernel/index';
import { defineDetail, type Watched } from '../../display/details/contract';
import { NO_NUMBER, type LogEntry, type LogList } from '../../display/details/log';
import { EVENT_BUS } from '../kinds';
import { amountOf, followedChange, NEWEST, paymentsSeen } from '../own-change';

function underWay(seen: Watched): LogList {
  const own = followedChange(seen);
  const received = diskOf(seen.node, EVENT_BUS)?.log.length ?? 0;
  const model =
    own && !own.isWriteSide
      ? own.model
      : seen.world.nodes.map(({ params }) => params.balancesFrom).find(Boolean);
  const entries = (model ? paymentsSeen(seen, String(model)) : [])
    .filter(({ isApplied, event }) => !isApplied && event.position <= received)
    .map(({ at, event }, i, all): LogEntry => {
      const isFollowed = at === own?.at;
      return {
        // Payments in between may be applied, and must not be counted.
        at: all[0].at + i,
        text: amountOf(event),
        ...(isFollowed && { end: 'yours' }),
        state: isFollowed ? 'fresh' : 'late',
        isFollowed,
      };
    });
  return {
    is: 'log',
    form: 'list',
    name: own?.isMissing ? 'at your read' : 'to deliver',
    entries,
    empty: 'nothing waits',
    // The bus also holds other events, and events for other subscribers.
    ...(entries.length > 1 && {
      said: { value: entries.length < NEWEST ? entries.length : `${NEWEST}+`, says: 'payments' },
    }),
  };
}

export const detail = defineDetail({
  kind: EVENT_BUS,
  head: () => ({ said: NO_NUMBER }),
  lasting: { underWay },
});
