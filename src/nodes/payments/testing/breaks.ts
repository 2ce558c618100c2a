/** Runs in which the invariants of this module break. */
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'charged-once': { lab: 'idempotency', experiment: 'new-key' },
  'receipts-booked': { lab: 'idempotency', experiment: 'changed-basket' },
  'repeats-answered-alike': { lab: 'idempotency', experiment: 'double-click' },
};
