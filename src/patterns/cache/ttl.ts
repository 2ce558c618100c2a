import { createRing, firstOf, linkLast, moveLast, slotsOf, unlink, type Ring } from './ring';
import type { EvictionRule } from './rule';

/**
 * Evicts the entry that expires first, because its time to live began first. Popularity matters only if hits renew
 * the time to live.
 */
export const ttl: EvictionRule<Ring> = {
  create: createRing,
  onInsert: linkLast,
  onAccess(ring, slot, renewed) {
    if (renewed) moveLast(ring, slot);
  },
  onRemove: unlink,
  pickVictim: pickTtlVictim,
  order: slotsOf,
};

/**
 * TTL: the victim is the entry with the least time left.
 * @shown picks the entry that expires first as the victim (TTL)
 * @value expiresFirst, pickTtlVictim: slot {$}
 * @value byExpiry: slots {slotsOf($).join(' ')}
 */
function pickTtlVictim(byExpiry: Ring): number {
  // All entries get the same TTL, so a list is enough: an entry
  // moves to the end whenever its TTL starts again.
  const expiresFirst = firstOf(byExpiry);
  return expiresFirst;
}
