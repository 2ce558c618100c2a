/** Runs in which the invariants of this module break. */
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'acknowledged-writes-kept': { lab: 'quorum-store', experiment: 'clocks-only' },
  linearizable: { lab: 'quorum-store', experiment: 'own-writes' },
  'no-stale-quorum-read': { lab: 'quorum-store', experiment: 'own-writes', beside: true },
  'no-write-replaced-unseen': { lab: 'cap', experiment: 'reconcile', beside: true },
  'refusing-stores-do-not-err': { lab: 'cap', experiment: 'own-majority' },
};
