/** Runs in which the invariants of this module break. */
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'due-times-accounted': { lab: 'job-scheduler', experiment: 'before-launch' },
  'one-effect-per-due-time': { lab: 'job-scheduler', experiment: 'after-launch' },
};
