/** Runs one of a lab's experiments headlessly, and checks the claim that the lab makes about it. */
import { US_PER_S } from '../../kernel/shared/time';
import type { Catalogue } from '../../scenario/model/catalogue';
import { experimentSetup } from '../../scenario/lab/experiment';
import type { Claims, Experiment, Lab } from '../../scenario/lab/types';
import { createLog } from '../shared/log';
import { Session } from '../session';
import { runViewOf } from '../metrics/view';

/** Runs an experiment to its end. @param isComparisonRun runs its comparison setup instead */
export function runExperiment(
  catalogue: Catalogue,
  lab: Lab,
  experiment: Experiment,
  isComparisonRun = false,
): Session {
  const { inputs, ...setup } = experimentSetup(lab, experiment, isComparisonRun);
  const session = new Session(
    catalogue,
    { ...setup, log: createLog(inputs) },
    { clockMs: () => 0, recorded: false },
  );
  session.advance(experiment.untilSec * US_PER_S);
  return session;
}

/** Runs an experiment and checks its claim. */
export function judgeExperiment(
  catalogue: Catalogue,
  lab: Lab,
  experiment: Experiment,
  claims: Claims,
): { held: boolean; says: string } {
  const run = runViewOf(runExperiment(catalogue, lab, experiment));
  const comparisonRun = experiment.beside ? runViewOf(runExperiment(catalogue, lab, experiment, true)) : run;
  return claims[experiment.id](run, comparisonRun);
}
