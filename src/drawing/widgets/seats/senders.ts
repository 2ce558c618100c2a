/**
 * Names the senders of the requests in the `seats` widget. Requests pass too quickly for their names to be read, so while
 * the run plays they show a colour and an initial, which a legend explains.
 */
import type { Item } from '../../../protocol/messages';
import { widthOf } from '../../text/text-width';
import type { Point } from '../../geometry';
import { itemMarks } from '../icons';
import { group, text, type Mark } from '../marks';
import type { WidgetData } from '../renderers';

type WorkerPool = WidgetData<'seats'>;

export const LEGEND_HEIGHT = 24;
const SYMBOL = { size: 20, gap: 5, after: 14 };
/** A request that has had its worker for this long is labelled in full. */
const READABLE_US = 1_000_000;

export const isPassing = ({ sinceUs }: { sinceUs: number }, nowUs: number): boolean =>
  nowUs - sinceUs < READABLE_US;

function withInitial<T extends Pick<Item, 'text'>>(item: T): T {
  return { ...item, text: item.text.charAt(0) };
}

export function withShortLabels(pool: WorkerPool, nowUs: number): WorkerPool {
  const { seats, queue, senders = [] } = pool;
  const shorten = <T extends Item>(item: T): T =>
    senders.some((sender) => sender.text === item.text) ? withInitial(item) : item;
  return {
    ...pool,
    seats: seats.map((worker) => (worker && isPassing(worker, nowUs) ? shorten(worker) : worker)),
    queue: { ...queue, oldest: queue.oldest.map(shorten), newest: queue.newest.map(shorten) },
  };
}

const entryWidth = (name: string): number => SYMBOL.size + SYMBOL.gap + widthOf(name) + SYMBOL.after;

export function legendWidth({ senders = [] }: WorkerPool): number {
  return senders.reduce((sum, sender) => sum + entryWidth(sender.text), -SYMBOL.after);
}

/** Draws the legend in one line from `at` to the right, or nothing if it does not fit. */
export function legendMarks(pool: WorkerPool, at: Point, maxWidth: number): Mark[] {
  if (legendWidth(pool) > maxWidth) return [];
  let { x } = at;
  return (pool.senders ?? []).flatMap((sender) => {
    const left = x;
    x += entryWidth(sender.text);
    const symbol = itemMarks(withInitial(sender), SYMBOL.size);
    return [
      group(`sender ${sender.text}`, { ...at, x: left + SYMBOL.size / 2 }, symbol),
      text(sender.text, { ...at, x: left + SYMBOL.size + SYMBOL.gap }),
    ];
  });
}
