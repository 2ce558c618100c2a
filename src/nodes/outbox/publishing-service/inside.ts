/** The inside of a service that publishes events: the phone of one customer, with what became of an order. */
import { diskOf } from '../../../kernel/kinds';
import { defineInside, type Watched } from '../../serving/insides/contract';
import type { Screen, ScreenItem } from '../../serving/insides/screen';
import { lasting } from '../../serving/phrases';
import { LEDGER } from '../../work-queue/kinds';
import { PUBLISHING_SERVICE } from '../kinds';
import { ordersIn, troubledIn, type Order } from '../orders-seen';

type Service = Watched<{ database: string; broker: string }>;

const HELD_SEC = 2;

function eventOf({ publishedUs, isForgotten, waits, wasKept }: Order, broker: string): ScreenItem {
  if (isForgotten) return { form: 'hole', text: `Its event never reached ${broker}` };
  if (publishedUs !== undefined)
    return {
      form: 'row',
      text: wasKept ? 'Its event was kept' : 'Its event',
      small: `sent at ${lasting(publishedUs)}`,
      state: 'good',
    };
  return {
    form: 'row',
    text: 'Event not sent yet',
    small: waits ? 'safe in the outbox' : 'only in memory',
    state: 'waits',
  };
}

function screen(seen: Service): Screen {
  const { world, params, nowUs, secondUs } = seen;
  const orders = ordersIn(
    world.nodes.find(({ id }) => id === params.database),
    seen,
  );
  const fromUs = (Math.floor(nowUs / (HELD_SEC * secondUs)) - 0.5) * HELD_SEC * secondUs;
  const order = troubledIn(orders) ?? orders.find(({ storedUs }) => storedUs >= fromUs) ?? orders.at(-1);
  const empty = { is: 'screen', title: 'Your order', who: 'one customer', items: [] } as const;
  if (!order) return empty;
  const name = String(order.key);
  const times = Math.max(
    0,
    ...world.nodes.map((node) => diskOf(node, LEDGER)?.times.get(`request ${name}`) ?? 0),
  );
  const items: ScreenItem[] = [
    { form: 'row', text: `Order ${name}`, small: `stored at ${lasting(order.storedUs)}`, state: 'good' },
    eventOf(order, params.broker),
  ];
  if (order.isForgotten)
    return { ...empty, items, verdict: { text: 'No parcel will come.', stress: 'hurts' } };
  if (times > 1)
    return { ...empty, items, verdict: { text: `${String(times)} parcels will come.`, stress: 'hurts' } };
  if (times === 0) return { ...empty, items, verdict: { text: 'Not shipped yet.', stress: 'warns' } };
  return { ...empty, items, verdict: { text: 'It is on its way.', stress: 'calm' } };
}

export const inside = defineInside({ kind: PUBLISHING_SERVICE, lasting: { screen } });
