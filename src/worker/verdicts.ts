/**
 * Background jobs for challenges: `admit` checks that a design obeys the rules, and `trySeed` tests it with one seed.
 */
import { admit as admitDesign, challengeProblem } from '../challenges/runs/admit';
import { allNodes } from '../challenges/shared/design';
import { trierOf } from '../challenges/runs/seed';
import { ScenarioProblem } from '../scenario/model/build';
import { builtIn, loadParts } from '../scenario/model/parts';
import { runInSlices } from './in-slices';
import type { JobFactory } from './jobs';

export const admit: JobFactory<'admit'> = async ({ challenge, scenario }) => {
  await loadParts({ nodes: allNodes(challenge.given) }, []);
  const problem = challengeProblem(builtIn, challenge);
  if (problem !== null) throw new ScenarioProblem(`This challenge has a mistake. ${problem}`);
  return () => admitDesign(builtIn, challenge, scenario);
};

export const trySeed: JobFactory<'trySeed'> = (plan, options) => (seed) =>
  runInSlices(trierOf(builtIn, plan)(seed), options);
