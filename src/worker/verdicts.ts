/**
 * Background jobs for challenges: `admit` checks that a design obeys the rules, and `trySeed` tests it with one seed.
 */
import { admit as admitted, challengeProblem } from '../challenges/admit';
import { allNodes } from '../challenges/design';
import { trierOf } from '../challenges/seed';
import { ScenarioProblem } from '../scenario/build';
import { builtIn, loadParts } from '../scenario/parts';
import { inSlices } from './in-slices';
import type { Opener } from './jobs';

export const admit: Opener<'admit'> = async ({ challenge, scenario }) => {
  await loadParts({ nodes: allNodes(challenge.given) }, []);
  const problem = challengeProblem(builtIn, challenge);
  if (problem !== null) throw new ScenarioProblem(`This challenge has a mistake. ${problem}`);
  return () => admitted(builtIn, challenge, scenario);
};

export const trySeed: Opener<'trySeed'> = (plan, options) => (seed) =>
  inSlices(trierOf(builtIn, plan)(seed), options);
