/** The inside of an event store: its last events that move money. */
import { defineInside, type Watched } from '../../serving/insides/contract';
import { NO_NUMBER, noteOver, type LogEntry, type LogRows } from '../../serving/insides/log';
import { EVENT_STORE } from '../kinds';
import { followedChange, lastPayments, amountOf } from '../own-change';

function events(seen: Watched): LogRows {
  const own = followedChange(seen)?.at;
  const entries = lastPayments(seen).map(({ at, event }): LogEntry => {
    const isFollowed = at === own;
    return { at, text: amountOf(event), state: isFollowed ? 'fresh' : 'settled', isFollowed };
  });
  const row = { name: 'events', entries, note: noteOver(entries, 'fresh', ['your change is stored']) };
  return { is: 'log', form: 'row', group: 'events', rows: [row] };
}

export const inside = defineInside({
  kind: EVENT_STORE,
  head: () => ({ setting: 'the write side: it has every change', said: NO_NUMBER }),
  lasting: { events },
});
