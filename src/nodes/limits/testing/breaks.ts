/** Runs in which the invariants of this module break. */
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'limit-holds': { lab: 'rate-limiting', experiment: 'each-alone' },
  'no-crowded-window': { lab: 'rate-limiting', experiment: 'each-alone' },
  'no-needless-refusal': { lab: 'rate-limiting', experiment: 'store-crash', beside: true },
};
