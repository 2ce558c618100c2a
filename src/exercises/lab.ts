/** An exercise with a learner's code, as a lab for the page. */
import { ownLab } from '../scenario/own-lab';
import type { Lab, Program } from '../scenario/types';
import type { Exercise } from './list';
import { PROMISES, scenarioOf } from './scenario';

export function labOf(exercise: Exercise, program: Program): Lab {
  return {
    ...ownLab(scenarioOf(exercise, program)),
    knobs: [],
    mainKnobs: [],
    opensAtSec: 0,
    invariants: PROMISES,
  };
}
