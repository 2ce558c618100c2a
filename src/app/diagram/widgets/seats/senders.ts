/**
 * Names the senders of the requests in the `seats` widget. Requests pass too quickly for their names to be read, so while
 * the run plays they show a colour and an initial, which a legend explains.
 */
import type { Item } from '../../../../protocol/messages';
import { widthOf } from '../../../../ui/text-width';
import type { Point } from '../../canvas/geometry';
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

/** Draws the legend in one line from `at` to the right, or nothing if it does not fit. */
export function legendMarks({ senders = [] }: WorkerPool, at: Point, maxWidth: number): Mark[] {
  let { x } = at;
  const marks = senders.flatMap((sender) => {
    const left = x;
    x += SYMBOL.size + SYMBOL.gap + widthOf(sender.text) + SYMBOL.after;
    return [
      group(
        `sender ${sender.text}`,
        { ...at, x: left + SYMBOL.size / 2 },
        itemMarks(withInitial(sender), SYMBOL.size),
      ),
      text(sender.text, { ...at, x: left + SYMBOL.size + SYMBOL.gap }),
    ];
  });
  return x - SYMBOL.after - at.x <= maxWidth ? marks : [];
}
