/** Runs in which the invariants of this module break. */
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'money-and-stock': { lab: 'saga', experiment: 'no-keys' },
  'no-dirty-read': { lab: 'saga', experiment: 'dirty-read' },
  'no-saga-forgotten': { lab: 'saga', experiment: 'fire-and-forget' },
  'sagas-end-whole': { lab: 'saga', experiment: 'fire-and-forget' },
  'undone-in-reverse': { lab: 'saga', experiment: 'fire-and-forget' },
};
