/** Runs in which the invariants of this module break. */
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'accepted-votes-stay': { lab: 'live-voting', experiment: 'broker-crash' },
  'tally-is-exact': { lab: 'live-voting', experiment: 'saved-apart' },
};
