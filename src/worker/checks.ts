/**
 * The background job that tests a learner's solution to an exercise, one run at a time. The page coordinates the runs.
 */
import { exerciseOf } from '../exercises/shared/list';
import { runnerOf } from '../exercises/runs/runner';
import { INVARIANTS, scenarioOf } from '../exercises/shared/scenario';
import { builtIn, loadParts } from '../scenario/model/parts';
import type { JobFactory } from './jobs';
import { awaitCode } from '../frames/loading';

export const check: JobFactory<'check'> = async (plan, { post }) => {
  const exercise = exerciseOf(plan.exercise);
  const parts = exercise && loadParts(scenarioOf(exercise, plan.program), INVARIANTS);
  if (parts)
    await awaitCode(parts, (isLoading) => {
      post({ type: 'loading', loading: isLoading });
    });
  return runnerOf(builtIn, plan);
};
