/** Runs in which the invariants of this module break. */
import { guardedRun } from './guarded';
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'bulkhead-permits': { lab: 'cascading-failure', experiment: 'goes-in-anyway' },
  'deadline-holds': { lab: 'retries', experiment: 'restarting-deadline' },
  'half-open-permits': { lab: 'circuit-breaker', experiment: 'everyone-in' },
  'least-important-first': { lab: 'cascading-failure', experiment: 'blindly' },
  'open-sends-nothing': () =>
    guardedRun('open-sends-nothing', { inputs: ['2s do caller forceOpen'], leaksWhile: 'forcedOpen' })
      .brokenAtUs >= 0,
  'pools-conserved': { lab: 'cascading-failure', experiment: 'leak' },
};
