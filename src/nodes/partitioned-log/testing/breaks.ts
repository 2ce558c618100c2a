/** Runs in which the invariants of this module break. */
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'keys-in-order': { lab: 'partitioned-log', experiment: 'no-keys' },
  'offsets-go-forward': { lab: 'partitioned-log', experiment: 'zombie' },
  'readable-records-stay': { lab: 'partitioned-log', experiment: 'unclean' },
  'records-conserved': { lab: 'partitioned-log', experiment: 'unclean' },
};
