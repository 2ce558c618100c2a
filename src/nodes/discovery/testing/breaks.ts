/** Runs in which the invariants of this module break. */
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'gone-is-forgotten-in-time': { lab: 'service-discovery', experiment: 'price-of-preservation' },
  'healthy-stay-listed': { lab: 'service-discovery', experiment: 'empty-answer' },
};
