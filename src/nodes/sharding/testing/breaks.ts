/** Runs in which the invariants of this module break. */
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'one-owner-a-key': { lab: 'sharding', experiment: 'old-owner' },
  'owner-has-acknowledged-writes': { lab: 'sharding', experiment: 'old-owner' },
};
