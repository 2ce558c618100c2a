/** Converts an experiment to the start of a run, in the same way for the page, the command line and the tests. */
import type { Input } from '../../kernel/shared/input';
import type { KnobValues } from '../model/build';
import type { Experiment, Lab } from './types';
import type { Scenario } from '../system/types';
import { parseInput } from '../text/read-input';

export interface ExperimentSetup {
  scenario: Scenario;
  knobs: KnobValues;
  seed: number;
  invariants: readonly string[];
  inputs: readonly Input[];
}

/**
 * The start of an experiment's run.
 * @param beside the run beside it, with the knobs of the comparison
 * @throws Error when an input of the experiment is invalid, which is an error in the lab
 */
export function experimentSetup(
  lab: Pick<Lab, 'scenario' | 'invariants'>,
  experiment: Pick<Experiment, 'knobs' | 'seed' | 'inputs' | 'beside'>,
  beside: boolean,
): ExperimentSetup {
  const inputs = (experiment.inputs ?? []).map((text, index) => {
    const parsed = parseInput(text, `e${index + 1}`);
    if (!parsed.ok) throw new Error(parsed.problem);
    return parsed.value;
  });
  return {
    scenario: lab.scenario,
    knobs: { ...experiment.knobs, ...(beside ? experiment.beside?.knobs : {}) },
    seed: experiment.seed ?? lab.scenario.seed,
    invariants: lab.invariants,
    inputs,
  };
}
