/**
 * Runs of experiments, shared by the tests of every lab and those of one lab. Each run is made once. Only the runs of
 * the lab under test are kept.
 */
import { US_PER_S } from '../../kernel/shared/time';
import { runExperiment } from '../../run/grading/experiment';
import type { Session } from '../../run/session';
import { experimentSetup } from '../../scenario/lab/experiment';
import { builtIn } from '../../scenario/model/parts';
import type { Experiment, Lab } from '../../scenario/lab/types';

let tested: Lab | null = null;
const runs = new Map<string, Session>();

/**
 * The finished run of an experiment, or the run beside it. Tests may read it but must not continue it.
 * @throws Error when a test has continued it, because other tests would read wrong results
 */
export function sharedRun(lab: Lab, experiment: Experiment, beside = false): Session {
  if (lab !== tested) runs.clear();
  tested = lab;
  const { knobs, inputs, seed } = experimentSetup(lab, experiment, beside);
  const { untilSec } = experiment;
  const key = JSON.stringify([Object.entries(knobs).sort(), inputs, seed, untilSec]);
  const run = runs.get(key) ?? runExperiment(builtIn, lab, experiment, beside);
  runs.set(key, run);
  if (run.playheadUs !== untilSec * US_PER_S) throw new Error(`A test has run ${experiment.id} on.`);
  return run;
}
