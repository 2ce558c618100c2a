/** Runs in which the invariants of this module break. */
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'done-took-effect': { lab: 'outbox', experiment: 'marks-first' },
  'effects-once': { lab: 'work-queue', experiment: 'hidden-too-short', beside: true },
  'groups-in-order': { lab: 'work-queue', experiment: 'out-of-order' },
  'messages-conserved': { lab: 'work-queue', experiment: 'memory-only' },
  'one-holder': { lab: 'work-queue', experiment: 'everyone' },
};
