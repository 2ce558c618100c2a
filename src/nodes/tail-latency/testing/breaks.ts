/** Runs in which the invariants of this module break. */
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'answers-have-their-parts': { lab: 'tail-latency', experiment: 'errors-count' },
  'no-work-for-nobody': { lab: 'tail-latency', experiment: 'regardless' },
};
