import { mix32 } from '../../kernel/shared/hash';
import { random, type RandomOrder } from './random';
import type { EvictionRule } from './rule';

export type SampledOrder = RandomOrder & {
  /** By slot: the number of the entry's last use. */
  usedAt: number[];
  uses: number;
  samples: number;
};

/** The default of Redis. */
const SAMPLES = 5;

function use(state: SampledOrder, slot: number): void {
  state.usedAt[slot] = ++state.uses;
}

/**
 * Evicts the least recently used of five random entries. A hit only notes its time, and moves nothing in a list. The
 * samples come from the hash of a counter, so they do not change the draws of `random` in the same race.
 */
export const sampledLru: EvictionRule<SampledOrder> = {
  create: (capacity) => ({ ...random.create(capacity), usedAt: [0], uses: 0, samples: 0 }),

  onInsert(state, slot, key) {
    random.onInsert(state, slot, key);
    use(state, slot);
  },

  onAccess: use,

  onRemove(state, slot) {
    random.onRemove(state, slot);
  },

  pickVictim(state) {
    const { slots, placeOf, usedAt } = state;
    let oldest = 0;
    // Each sample moves to the front, so that no entry is taken twice.
    for (let i = 0; i < Math.min(SAMPLES, slots.length); i++) {
      const place = i + ((mix32(++state.samples) >>> 0) % (slots.length - i));
      const slot = slots[place];
      slots[place] = slots[i];
      placeOf[slots[place]] = place;
      slots[i] = slot;
      placeOf[slot] = i;
      if (oldest === 0 || usedAt[slot] < usedAt[oldest]) oldest = slot;
    }
    return oldest;
  },

  order: ({ slots, usedAt }) => slots.toSorted((a, b) => usedAt[a] - usedAt[b]),
};
