import type { EvictionRule } from './rule';

/** The used slots in no particular order and without gaps, and the index of each. */
export type RandomOrder = {
  slots: number[];
  placeOf: number[];
};

/** Evicts a random entry, all with the same probability. A hit changes nothing. */
export const random: EvictionRule<RandomOrder> = {
  create: () => ({ slots: [], placeOf: [0] }),

  onInsert({ slots, placeOf }, slot) {
    placeOf[slot] = slots.length;
    slots.push(slot);
  },

  onAccess: () => undefined,

  // The last slot moves to the free index.
  onRemove({ slots, placeOf }, slot) {
    const last = slots[slots.length - 1];
    slots[placeOf[slot]] = last;
    placeOf[last] = placeOf[slot];
    slots.pop();
  },

  pickVictim: pickRandomVictim,
  order: ({ slots }) => slots.slice(),
};

/**
 * Random: every entry is equally likely to be the victim.
 * @shown picks a random entry as the victim
 * @value pickRandomVictim: slot {$}
 */
// prettier-ignore
function pickRandomVictim(
  used: RandomOrder, uniform: () => number,
): number {
  // No order and no counts are kept, so a hit costs nothing.
  const index = Math.floor(uniform() * used.slots.length);
  return used.slots[index];
}
