/** Runs in which the invariants of this module break. */
import { invariant } from '../invariants/no-request-to-removed';
import { judge, sendTo, worldAfter } from './dispatch';
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'no-request-to-removed': () => {
    const world = worldAfter(5, {}, ['2s crash s2']);
    return !judge(invariant, [[world, sendTo(world, 's2')]]).held;
  },
  'spares-the-busiest': { lab: 'load-balancing', experiment: 'same-server-twice' },
  'sticky-clients': { lab: 'load-balancing', experiment: 'sticky', beside: true },
};
