/** The detail view of a relay: its three steps for the event that is followed. */
import { defineDetail, type Watched } from '../../serving/details/contract';
import { NO_NUMBER, type LogEntry, type LogList } from '../../serving/details/log';
import { RELAY } from '../kinds';
import { ordersSeen } from '../orders-seen';

function stepsOf(seen: Watched): LogList {
  const { followed } = ordersSeen(seen);
  const list = { is: 'log', form: 'list', shows: 'oldest', empty: 'no event to relay' } as const;
  if (!followed?.hasEvent) return { ...list, entries: [] };
  const { key, publishedUs, metDown, waits } = followed;
  const [isSent, isAgain] = [metDown || publishedUs.length > 0, metDown || publishedUs.length > 1];
  const entries: LogEntry[] = [
    { at: 1, text: 'read it', state: isSent ? 'settled' : 'due' },
    {
      at: 2,
      text: isAgain ? 'republish it|republish' : 'publish it',
      state: isAgain ? 'waits' : isSent ? 'settled' : 'due',
    },
    {
      at: 3,
      text: waits ? 'not acked yet|unacked' : 'mark it as sent|mark it',
      state: waits ? 'due' : 'good',
    },
  ];
  return { ...list, name: `Event ${key}`, entries };
}

// A name that ends with `Repeats` follows the events that were sent again.
export const detail = defineDetail({
  kind: RELAY,
  head: () => ({ setting: 'empties the outbox', said: NO_NUMBER }),
  lasting: {
    steps: stepsOf,
    stepsRepeats: (seen) => (seen.shows.includes('stepsRepeats') ? stepsOf(seen) : null),
  },
});
