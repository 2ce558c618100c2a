/** Runs in which the invariants of this module break. */
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'zab-committed-survives': { lab: 'zab', experiment: 'acks-early' },
  'zab-primary-integrity': { lab: 'zab', experiment: 'epoch-first' },
  'zab-primary-order': { lab: 'zab', experiment: 'ignores-gaps' },
  'zab-sessions-go-forward': { lab: 'zab', experiment: 'moves-on' },
  'zab-total-order': { lab: 'zab', experiment: 'ignores-gaps' },
};
