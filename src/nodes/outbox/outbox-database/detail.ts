/**
 * The detail view of a database with an outbox: some orders, and below each its event. It lends the same columns to the
 * broker and to the consumer, and a customer's phone to the ledger.
 */
import { diskOf, type SeenNode } from '../../../kernel/index';
import type { Arrow } from '../../display/details/arrows';
import { defineDetail, type Lent, type Period, type Watched } from '../../display/details/contract';
import { NO_NUMBER, noteOver, type LogEntry, type LogRow, type LogRows } from '../../display/details/log';
import type { Screen, ScreenItem } from '../../display/details/screen';
import { hasFailed, periodOf, sentOf, unservedRequest } from '../../display/details/sent';
import type { CardDetail } from '../../display/details/widgets';
import { counted } from '../../wording/phrases';
import { OUTBOX_DATABASE, PUBLISHING_SERVICE, RELAY } from '../kinds';
import { COLUMNS, orderPeriod, ordersSeen, usesOutbox, type Order, type SeenOrders } from '../orders-seen';

type Row = (all: SeenOrders, seen: Watched) => LogRow;

function entriesOf({ orders }: SeenOrders, lookOf: (one: Order) => Omit<LogEntry, 'at'> | null): LogEntry[] {
  return orders.flatMap((one) => {
    const look = lookOf(one);
    return look ? [{ at: one.key, ...look }] : [];
  });
}

const stored: Row = (all) => ({
  name: 'orders',
  entries: entriesOf(all, (one) => ({
    state: one.trouble ? 'fresh' : 'settled',
    isFollowed: one === all.followed,
  })),
});

function relayOf({ world }: Watched): SeenNode | undefined {
  return world.nodes.find(({ kind }) => kind === RELAY);
}

/** A relay that tails the log marks no event as sent. */
function transactionLog(all: SeenOrders): LogRow {
  const entries = entriesOf(all, ({ hasEvent, waits }) =>
    hasEvent ? { state: waits ? 'late' : 'settled' } : null,
  );
  const words = ['retained until the relay’s position passes them', 'retained for the relay'];
  return { name: 'txn log', entries, note: noteOver(entries, 'late', words) };
}

/** The columns show only a few orders, so the header counts the whole table. */
function head(seen: Watched): Pick<CardDetail, 'said'> {
  const value = diskOf(seen.node, OUTBOX_DATABASE)?.outbox.size ?? 0;
  return { said: value > 0 || usesOutbox(seen) ? { value, says: 'in the outbox' } : NO_NUMBER };
}

const outbox: Row = (all, seen) => {
  if (!usesOutbox(seen) && !all.orders.some(({ waits }) => waits))
    return {
      name: 'outbox',
      entries: [],
      off: ['No outbox: the event is not stored with its order', 'No outbox'],
    };
  if (relayOf(seen)?.params.reads === 'log') return transactionLog(all);
  const entries = entriesOf(all, ({ hasEvent, waits, trouble }) => {
    if (!hasEvent) return null;
    return waits ? { state: 'late' } : { text: 'sent', state: trouble === 'kept' ? 'good' : 'settled' };
  });
  const note =
    noteOver(entries, 'good', ['kept with their orders, and sent later', 'sent later']) ??
    noteOver(entries, 'late', ['they stay here until the broker acks them', 'not acked yet']);
  return { name: 'outbox', entries, note };
};

const events: Row = (all, { node }) => {
  const entries = entriesOf(all, ({ key, trouble, publishedUs: { length } }) => {
    if (length > 1 && trouble === 'repeated') return { state: 'waits', text: `${key} ×${length}|×${length}` };
    return {
      state: length > 0 ? (trouble === 'kept' ? 'late' : 'settled') : trouble === 'lost' ? 'gap' : 'due',
    };
  });
  const why = all.troubled.some(({ metDown }) => metDown)
    ? [`${node.id} was down: these events never came`]
    : [];
  const note =
    noteOver(entries, 'gap', [...why, 'stored, but never published'], 'hurts') ??
    noteOver(entries, 'waits', ['the same events were republished', 'republished'], 'warns') ??
    noteOver(entries, 'late', ['they came late, but they came', 'came late']);
  return { name: 'events', entries, note };
};

const inbox: Row = (all) => {
  const entries = entriesOf(all, ({ parcels, ignored }) =>
    parcels === 1 ? (ignored > 0 ? { state: 'waits' } : { state: 'settled' }) : null,
  );
  const repeats = counted(
    all.orders.reduce((sum, { ignored }) => sum + ignored, 0),
    'repeat',
  );
  return {
    name: 'inbox',
    entries,
    note: noteOver(entries, 'waits', [`the inbox ignored ${repeats}`, repeats], 'warns'),
  };
};

const parcels: Row = (all) => {
  const entries = entriesOf(all, ({ trouble, parcels: count }) => {
    if (count > 1) return { state: 'harm', text: `${count}×` };
    return { state: count === 1 ? 'settled' : trouble === 'lost' ? 'gap' : 'due' };
  });
  const gaps = entries.filter(({ state }) => state === 'gap');
  // If the row begins with a lost order, earlier ones are out of view, and a count would be too low.
  const lost = entries.at(0)?.state === 'gap' ? 'orders' : counted(gaps.length, 'order');
  const note =
    noteOver(entries, 'gap', [`${lost} never shipped`], 'hurts') ??
    noteOver(entries, 'harm', ['shipped more than once'], 'hurts');
  return { name: 'parcels', entries, note };
};

function logOf(seen: Watched, rows: readonly Row[]): LogRows {
  const all = ordersSeen(seen);
  const [first, last] = [all.troubled.at(0)?.key, all.troubled.at(-1)?.key];
  const keep = first === undefined || last === undefined ? [] : [first, last, first - 1, first + 1];
  return {
    is: 'log',
    form: 'row',
    group: 'orders',
    rows: rows.map((row) => row(all, seen)),
    keep,
    until: all.until,
    most: COLUMNS,
  };
}

function fateOf({ trouble, parcels: count }: Order): [ScreenItem, Screen['verdict']] {
  if (trouble === 'lost')
    return [
      { form: 'hole', text: 'No parcel will come' },
      { text: 'Never shipped.', stress: 'hurts' },
    ];
  if (count === 0)
    return [
      { form: 'row', text: 'No parcel yet', state: 'waits' },
      { text: 'Not shipped yet.', stress: 'warns' },
    ];
  const item = { form: 'value', small: 'On its way to you', text: counted(count, 'parcel') } as const;
  if (count > 1)
    return [
      { ...item, state: 'harm' },
      { text: 'Duplicate shipment.', stress: 'hurts' },
    ];
  const text = trouble === 'kept' ? 'Late, but shipped.' : trouble ? 'Shipped only once.' : 'Shipped.';
  return [item, { text, stress: 'calm' }];
}

function customer(seen: Watched): Lent {
  const { followed } = ordersSeen(seen);
  const empty: Screen = { is: 'screen', title: 'Your order', of: '', who: 'one customer', items: [] };
  const services = seen.world.nodes.flatMap(({ id, kind }) => (kind === PUBLISHING_SERVICE ? id : []));
  const clients = sentOf(seen).flatMap(({ message }) =>
    message.role === 'request' && services.includes(message.to) ? message.from : [],
  );
  const unserved = followed?.trouble ? undefined : unservedRequest(seen, [...new Set(clients)]);
  if (unserved && hasFailed(unserved)) {
    const items = [{ form: 'hole', text: 'No confirmation' }] as const;
    const verdict = { text: 'Your request failed.', stress: 'hurts' } as const;
    return { said: NO_NUMBER, widgets: [{ ...empty, items, verdict }], period: periodOf(unserved) };
  }
  if (!followed) return { said: NO_NUMBER, widgets: [empty] };
  const [fate, verdict] = fateOf(followed);
  const order = {
    form: 'value',
    text: `Order ${followed.key}`,
    end: 'stored',
    state: 'good',
  } as const;
  return {
    said: NO_NUMBER,
    widgets: [{ ...empty, items: [order, fate], verdict }],
    period: orderPeriod(followed),
  };
}

/** The writes of the order that is followed. */
function arrows(seen: Watched): Arrow[] {
  const { followed } = ordersSeen(seen);
  const service = seen.world.nodes.find(({ kind }) => kind === PUBLISHING_SERVICE);
  if (!followed || !service) return [];
  const [{ key, hasEvent, trouble, publishedUs, metDown, waits, isUnconfirmed }, broker] = [
    followed,
    String(service.params.broker),
  ];
  const store = { from: service.id, to: seen.node.id, look: 'asks' } as const;
  const publish = { to: broker, text: `publish ${key}|publish`, look: 'asks' } as const;
  const relayNode = relayOf(seen);
  if (!hasEvent || !relayNode) {
    const fate = trouble === 'lost' ? 'lost' : publishedUs.length === 0 ? 'on-its-way' : undefined;
    return [
      { ...store, text: `store ${key}|store`, order: 1 },
      { ...publish, from: service.id, order: 2, fate, fansOut: true },
    ];
  }
  const { id: relay, params, up } = relayNode;
  const all: Arrow[] = [{ ...store, text: 'order + event|both' }];
  if (!metDown && publishedUs.length === 0) return all;
  const isHeavy = params.reads === 'log';
  const text = isHeavy ? 'stream of commits|commits' : `result: event ${key}`;
  if (up) all.push({ from: seen.node.id, to: relay, text, look: 'answers', isHeavy });
  const [again, back] = [{ ...publish, from: relay, look: 'repeat' } as const, { from: broker, to: relay }];
  if (metDown) all.push({ ...publish, from: relay, fate: 'lost' });
  if (publishedUs.length > 1)
    all.push({ ...again, text: `publish ${key}, ${publishedUs.length}×|${publishedUs.length}×` });
  else if (publishedUs.length > 0)
    all.push(metDown ? { ...again, text: `${key} again|again` } : { ...publish, from: relay });
  if (isUnconfirmed && waits) all.push({ ...back, text: 'ack lost|lost', look: 'answers', fate: 'lost' });
  return all;
}

function period(context: Watched): Period | undefined {
  const { followed } = ordersSeen(context);
  return followed && orderPeriod(followed);
}

const lent =
  (...rows: Row[]) =>
  (seen: Watched): Lent => ({ said: NO_NUMBER, widgets: [logOf(seen, rows)], period: period(seen) });

// A name that ends with `Repeats` follows the events that were sent again.
export const detail = defineDetail({
  kind: OUTBOX_DATABASE,
  head,
  lasting: {
    tables: (seen) => logOf(seen, [stored, outbox]),
    tablesRepeats: (seen) => (seen.shows.includes('tablesRepeats') ? logOf(seen, [stored, outbox]) : null),
  },
  lends: {
    events: lent(events),
    parcels: lent(parcels),
    customer,
    eventsRepeats: lent(events),
    parcelsRepeats: lent(inbox),
    customerRepeats: customer,
  },
  arrows,
  follows: (seen) => {
    const { followed } = ordersSeen(seen);
    return followed && `order ${followed.key}`;
  },
  period,
});
