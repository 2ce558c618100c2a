/** Runs in which the invariants of this module break. */
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'bounded-load': { lab: 'consistent-hashing', experiment: 'bounded-load', beside: true },
  'copies-on-distinct-nodes': { lab: 'consistent-hashing', experiment: 'same-node-twice' },
  'only-needed-keys-move': { lab: 'consistent-hashing', experiment: 'points-by-position' },
};
