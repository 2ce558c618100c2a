/** Runs in which the invariants of this module break. */
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'one-status-each': { lab: 'api-gateway', experiment: 'auth-down', beside: true },
  'own-answers-only': { lab: 'api-gateway', experiment: 'steam' },
  'nobody-beyond-rights': { lab: 'zero-trust', experiment: 'policy-down', beside: true },
  'one-record-each': { lab: 'zero-trust', experiment: 'lost-confirmation', beside: true },
};
