/** Runs in which the invariants of this module break. */
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'each-gets-its-own': { lab: 'graphql-n-plus-one', experiment: 'shared-loaders' },
};
