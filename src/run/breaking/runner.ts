/** Does the jobs of one plan, in any thread. */
import type { Catalogue } from '../../scenario/catalogue';
import { findTrouble, runFutures } from './futures';
import { Ground } from './ground';
import type { BreakingPlan, Job, JobResult, Sliced } from './jobs';
import { survey } from './survey';
import { runTrial } from './trial';

export function beginJob(ground: Ground, job: Job): Sliced<JobResult> {
  switch (job.does) {
    case 'survey':
      return survey(ground, job);
    case 'trial':
      return runTrial(ground, job);
    case 'trouble':
      return findTrouble(ground, job);
    case 'futures':
      return runFutures(ground, job);
  }
}

/** Does each job without a pause. @throws ScenarioProblem when the plan is invalid */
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
