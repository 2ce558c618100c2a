/** Runs in which the invariants of this module break. */
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'acknowledged-writes-survive': { lab: 'cache-patterns', experiment: 'lost-writes' },
  'cache-holds-what-database-held': { lab: 'cache-patterns', experiment: 'both-at-once' },
  'cache-within-capacity': { lab: 'cache-eviction', experiment: 'evicts-late' },
  'hits-were-stored': { lab: 'cache-eviction', experiment: 'serves-ghosts' },
  'missing-is-remembered': { lab: 'cache-stampede', experiment: 'missing' },
  'no-copy-beyond-grace': { lab: 'cache-stampede', experiment: 'too-old' },
  'no-copy-too-old': { lab: 'cache-invalidation', experiment: 'sliding' },
  'no-stale-read': { lab: 'cache-invalidation', experiment: 'sliding' },
  'one-load-at-a-time': { lab: 'cache-stampede', experiment: 'look-first' },
  'optimum-unbeaten': { lab: 'cache-eviction', experiment: 'counts-twice' },
};
