/** Runs in which the invariants of this module break. */
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'parts-in-order': { lab: 'scaling', experiment: 'no-barrier' },
  'sessions-kept': { lab: 'scaling', experiment: 'one-more-server' },
};
