/** Executes the jobs of one plan. It runs in a worker thread or in the main thread. */
import { applyKnobs, ScenarioProblem } from '../../scenario/build';
import type { Catalogue } from '../../scenario/catalogue';
import type { Scenario } from '../../scenario/types';
import { findTrouble, runFutures } from './futures';
import { Ground } from './ground';
import type { BreakingPlan, Job, JobResult, Sliced } from './jobs';
import { survey } from './survey';
import { runTrial } from './trial';

function* turned({ catalogue, plan: { scenario, knobs } }: Ground): Sliced<Scenario> {
  yield;
  return Object.keys(knobs).length > 0 ? applyKnobs(catalogue, scenario, knobs) : scenario;
}

function* runs(ground: Ground, changed: Scenario): Sliced<boolean> {
  yield;
  try {
    ground.changedTo(changed);
    return true;
  } catch (error) {
    if (error instanceof ScenarioProblem) return false;
    throw error;
  }
}

export function beginJob(ground: Ground, job: Job): Sliced<JobResult> {
  switch (job.does) {
    case 'survey':
      return survey(job.changed ? ground.changedTo(job.changed) : ground, job);
    case 'runs':
      return runs(ground, job.changed);
    case 'trial':
      return runTrial(job.changed ? ground.changedTo(job.changed) : ground, job);
    case 'turned':
      return turned(ground);
    case 'trouble':
      return findTrouble(ground, job);
    case 'futures':
      return runFutures(ground, job);
  }
}

/**
 * Returns a function that runs each job to its end without yielding.
 * @throws ScenarioProblem when the plan is invalid
 */
export function runnerOf(catalogue: Catalogue, plan: BreakingPlan): (job: Job) => JobResult {
  const ground = new Ground(catalogue, plan);
  return (job) => {
    const work = beginJob(ground, job);
    for (;;) {
      const step = work.next();
      if (step.done) return step.value;
    }
  };
}
