/** Runs in which the invariants of this module break. */
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'no-lost-update': { lab: 'retries', experiment: 'lost-update' },
};
