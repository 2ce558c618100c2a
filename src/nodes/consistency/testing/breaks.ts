/** Runs in which the invariants of this module break. */
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'copies-become-equal': { lab: 'consistency-models', experiment: 'last-comer' },
  'sessions-get-their-model': { lab: 'consistency-models', experiment: 'one-key' },
};
