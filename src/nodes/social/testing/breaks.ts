/** Runs in which the invariants of this module break. */
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'ready-has-sizes': { lab: 'social-feed', experiment: 'ready-early' },
  'deleted-not-shown': { lab: 'social-feed', experiment: 'deleted' },
  'answer-after-post': { lab: 'social-feed', experiment: 'answer' },
};
