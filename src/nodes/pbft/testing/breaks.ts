/** Runs in which the invariants of this module break. */
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'pbft-agreement': { lab: 'pbft', experiment: 'three-replicas' },
  'pbft-true-replies': { lab: 'pbft', experiment: 'first-reply' },
  'pbft-answered-in-time': { lab: 'pbft', experiment: 'two-silent' },
};
