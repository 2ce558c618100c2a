/** Runs in which the invariants of this module break. */
import { Simulation } from '../../../kernel/simulation';
import { buildModel } from '../../../scenario/model/build';
import { builtIn } from '../../../scenario/model/parts';
import type { Breaks } from '../../testing/breaks';
import { twoNodes } from './programs';

export const breaks: Breaks = {
  'own-verdict': () => {
    const model = buildModel(builtIn, twoNodes("node.agree('the leader', node.id)"), {}, 1, ['own-verdict']);
    return new Simulation(model).activity.invariantsBroken > 0;
  },
};
