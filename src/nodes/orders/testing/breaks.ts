/** Runs in which the invariants of this module break. */
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'accepted-ends': { lab: 'sync-vs-async', experiment: 'accepted-and-lost' },
  'done-means-done': { lab: 'sync-vs-async', experiment: 'accepted-as-done' },
};
