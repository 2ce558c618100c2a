/** Runs in which the invariants of this module break. */
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'alert-in-time': { lab: 'observability', experiment: 'blind' },
  'errors-are-kept': { lab: 'observability', experiment: 'head-or-tail' },
};
