/** Runs in which the invariants of this module break. */
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'bounded-buffer': { lab: 'backpressure', experiment: 'forgets-requested' },
  'no-more-than-requested': { lab: 'backpressure', experiment: 'ignores-demand' },
};
