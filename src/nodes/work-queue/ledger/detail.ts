/** The detail view of a ledger: the last requests that have taken effect, and those that came more than once. */
import { diskOf, type Sent } from '../../../kernel/index';
import { defineDetail, type Watched } from '../../serving/details/contract';
import { keptAround, NO_NUMBER, noteOver, type LogEntry, type LogRows } from '../../serving/details/log';
import { LEDGER } from '../kinds';
import type { QueueMessages } from '../messages';

const NEWEST = 250;

/** The requests that the ledger has known when they came again. */
function repeatsOf({ recent, node }: Watched): Set<number> {
  const found = new Set<number>();
  for (const { kind, subject } of recent()) {
    if (kind !== 'send') continue;
    const message = subject as Sent<QueueMessages>;
    const isAnswer = message.from === node.id && message.type === 'booking' && message.role === 'reply';
    if (isAnswer && message.body?.repeated) found.add(message.request);
  }
  return found;
}

function booked(seen: Watched): LogRows {
  const { node, world } = seen;
  const [booked, repeats] = [diskOf(node, LEDGER)?.times, repeatsOf(seen)];
  const entries = Array.from({ length: NEWEST }, (_, i) => world.requests - NEWEST + 1 + i).flatMap(
    (at): LogEntry[] => {
      const times = booked?.get(`request ${at}`) ?? 0;
      return times === 0 ? [] : [{ at, state: times > 1 ? 'harm' : repeats.has(at) ? 'late' : 'settled' }];
    },
  );
  const note =
    noteOver(entries, 'harm', ['duplicated'], 'hurts') ??
    noteOver(entries, 'late', ['redelivered, but each was applied once', 'redelivered'], 'warns');
  const row = { name: 'done', entries, note };
  return { is: 'log', form: 'row', group: 'requests', rows: [row], keep: keptAround(note?.from) };
}

export const detail = defineDetail({ kind: LEDGER, head: () => ({ said: NO_NUMBER }), lasting: { booked } });
