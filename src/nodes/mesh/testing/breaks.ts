/** Runs in which the invariants of this module break. */
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'last-good-kept': { lab: 'service-mesh', experiment: 'last-good-file', beside: true },
  'only-known-peers': { lab: 'service-mesh', experiment: 'no-sidecar', beside: true },
};
