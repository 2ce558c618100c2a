/** Makes the runs of a check of own code. The page leads the check. */
import { exerciseOf } from '../exercises/list';
import { runnerOf } from '../exercises/runner';
import { INVARIANTS, scenarioOf } from '../exercises/scenario';
import { builtIn, loadParts } from '../scenario/parts';
import type { Opener } from './jobs';
import { loading } from './loading';

export const check: Opener<'check'> = async (plan, { post }) => {
  const exercise = exerciseOf(plan.exercise);
  const parts = exercise && loadParts(scenarioOf(exercise, plan.program), INVARIANTS);
  if (parts)
    await loading(parts, (isLoading) => {
      post({ type: 'loading', loading: isLoading });
    });
  return runnerOf(builtIn, plan);
};
