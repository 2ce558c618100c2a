/** Runs in which the invariants of this module break. */
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'failures-have-their-status': { lab: 'api-design', experiment: 'always-200' },
  'no-blind-overwrite': { lab: 'api-design', experiment: 'lost-update' },
  'pages-complete': { lab: 'api-design', experiment: 'shifting-pages' },
};
