/** Runs in which the invariants of this module break. */
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'all-or-none': { lab: 'two-phase-commit', experiment: 'majority' },
  'locked-while-in-doubt': { lab: 'two-phase-commit', experiment: 'early-locks' },
};
