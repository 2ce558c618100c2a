/** Runs in which the invariants of this module break. */
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'never-all-restarted': { lab: 'health-checks', experiment: 'blind' },
  'no-request-to-unready': { lab: 'health-checks', experiment: 'critical', beside: true },
  'only-dead-restarted': { lab: 'health-checks', experiment: 'unready-restarted' },
};
