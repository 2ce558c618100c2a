/** The inside of a database with an outbox: its last orders, and below each its event. */
import { diskOf } from '../../../kernel/kinds';
import { defineInside, type Watched } from '../../serving/insides/contract';
import {
  keptAround,
  NO_NUMBER,
  noteOver,
  type LogEntry,
  type LogRow,
  type LogRows,
} from '../../serving/insides/log';
import { counted } from '../../serving/phrases';
import { OUTBOX_DATABASE, PUBLISHING_SERVICE } from '../kinds';
import { ordersIn, troubledIn, type Order } from '../orders-seen';

function outboxRow(orders: readonly Order[], { world, node }: Watched): LogRow {
  const waiting = diskOf(node, OUTBOX_DATABASE)?.outbox.size ?? 0;
  const isUsed = world.nodes.some(
    ({ kind, params }) => kind === PUBLISHING_SERVICE && params.events === 'outbox',
  );
  if (!isUsed && waiting === 0)
    return {
      name: 'outbox',
      entries: [],
      off: ['No outbox: the event is not stored with its order', 'No outbox'],
    };
  const entries = orders
    .filter(({ hasEvent }) => hasEvent)
    .map(({ key, waits, wasKept }): LogEntry =>
      waits
        ? { at: key, state: 'tentative' }
        : { at: key, text: 'sent', state: wasKept ? 'late' : 'settled' },
    );
  const waits = counted(waiting, 'event waits', 'events wait');
  const note =
    noteOver(entries, 'late', ['events waited here, and were sent later', 'kept, and sent later']) ??
    noteOver(entries, 'tentative', [`${waits} to be sent`, waits]);
  return { name: 'outbox', entries, note };
}

function tables(seen: Watched): LogRows {
  const orders = ordersIn(seen.node, seen);
  const troubled = troubledIn(orders);
  const entries = orders.map((one): LogEntry => ({
    at: one.key,
    state: one.isForgotten ? 'harm' : 'settled',
    isFollowed: one === troubled,
  }));
  const note = noteOver(entries, 'harm', ['stored, but their event was never sent', 'no event'], 'hurts');
  const rows = [{ name: 'orders', entries, note }, outboxRow(orders, seen)];
  return { is: 'log', form: 'row', group: 'requests', rows, keep: keptAround(troubled?.key) };
}

export const inside = defineInside({
  kind: OUTBOX_DATABASE,
  head: () => ({ said: NO_NUMBER }),
  lasting: { tables },
});
