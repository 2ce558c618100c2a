/** Runs in which the invariants of this module break. */
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'no-event-invented': { lab: 'outbox', experiment: 'rollback' },
  'no-event-lost': { lab: 'outbox', experiment: 'by-number' },
};
