import { createRing, firstOf, linkLast, slotsOf, unlink, type Ring } from './ring';
import type { EvictionRule } from './rule';

/** First in, first out: evicts the oldest entry, however often it is read. */
export const fifo: EvictionRule<Ring> = {
  create: createRing,
  onInsert: linkLast,
  onAccess: () => undefined,
  onRemove: unlink,
  pickVictim: pickFifoVictim,
  order: slotsOf,
};

/**
 * FIFO: the victim is the entry that was stored first.
 * @shown picks the oldest entry as the victim (FIFO)
 * @value oldest, pickFifoVictim: slot {$}
 * @value queue: slots {slotsOf($).join(' ')}
 */
function pickFifoVictim(queue: Ring): number {
  // A new entry joins the end of the queue. A hit moves nothing,
  // so a hot key leaves as early as one that was read once.
  const oldest = firstOf(queue);
  return oldest;
}
