/** Runs in which the invariants of this module break. */
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'answers-match-log': { lab: 'event-sourcing', experiment: 'old-events', beside: true },
  'never-overdrawn': { lab: 'event-sourcing', experiment: 'two-writers', beside: true },
  'no-event-disappears': { lab: 'cqrs', experiment: 'crash', beside: true },
  'nothing-overlooked': { lab: 'event-sourcing', experiment: 'two-writers', beside: true },
  'projection-matches-log': { lab: 'event-sourcing', experiment: 'read-model-crash', beside: true },
  'read-models-match-log': { lab: 'cqrs', experiment: 'duplicates', beside: true },
  'replay-matches-live': { lab: 'event-sourcing', experiment: 'old-events', beside: true },
  'version-asked-is-read': { lab: 'cqrs', experiment: 'no-heed' },
};
