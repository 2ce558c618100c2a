/** Runs in which the invariants of this module break. */
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'locks-come-free': { lab: 'distributed-lock', experiment: 'dies', beside: true },
  'no-update-undone': { lab: 'leader-lease', experiment: 'no-fence' },
  'one-lease-holder': { lab: 'leader-lease', experiment: 'no-fence' },
};
