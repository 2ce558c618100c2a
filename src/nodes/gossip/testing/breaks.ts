/** Runs in which the invariants of this module break. */
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'time-to-refute': { lab: 'gossip', experiment: 'no-suspicion' },
  'incarnation-never-falls': { lab: 'gossip', experiment: 'restart-at-zero' },
  'all-agree': { lab: 'gossip', experiment: 'two-groups' },
  'dead-stay-dead': { lab: 'gossip', experiment: 'risen' },
  'only-owner-raises': { lab: 'gossip', experiment: 'flipped-bit' },
};
