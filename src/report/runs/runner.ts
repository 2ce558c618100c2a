/** Executes the jobs of one plan. It runs in a worker thread or in the main thread. */
import { applyKnobs, ScenarioProblem } from '../../scenario/model/build';
import type { Catalogue } from '../../scenario/model/catalogue';
import type { Scenario } from '../../scenario/system/types';
import { findIncident, runFutures } from './futures';
import { chooseFactor } from './scaling/scale-down';
import { runScaledTrial } from './scaling/scaled-trial';
import { measureP99 } from './latency';
import { SimulationFactory } from './simulation-factory';
import type { ResiliencePlan, Job, JobResult, Sliced, Trial } from '../shared/jobs';
import { survey } from './survey';

function* scenarioWithKnobs({ catalogue, plan: { scenario, knobs } }: SimulationFactory): Sliced<Scenario> {
  yield;
  return Object.keys(knobs).length > 0 ? applyKnobs(catalogue, scenario, knobs) : scenario;
}

function* scaleFactor({ model, plan }: SimulationFactory): Sliced<number> {
  yield;
  return chooseFactor(model, plan.scenario);
}

function* isValidScenario(factory: SimulationFactory, changed: Scenario): Sliced<boolean> {
  yield;
  try {
    factory.forScenario(changed);
    return true;
  } catch (error) {
    if (error instanceof ScenarioProblem) return false;
    throw error;
  }
}

export function beginJob(factory: SimulationFactory, job: Job): Sliced<JobResult> {
  const factoryOf = ({ changed }: Pick<Trial, 'changed'>): SimulationFactory =>
    changed ? factory.forScenario(changed) : factory;
  switch (job.does) {
    case 'scale':
      return scaleFactor(factoryOf(job));
    case 'survey':
      return survey(factoryOf(job).scaledBy(job.scale ?? 1), job);
    case 'latency':
      return measureP99(factoryOf(job), job);
    case 'runs':
      return isValidScenario(factory, job.changed);
    case 'trial':
      return runScaledTrial(factoryOf(job), job);
    case 'turned':
      return scenarioWithKnobs(factory);
    case 'trouble':
      return findIncident(factory, job);
    case 'futures':
      return runFutures(factory, job);
  }
}

/**
 * Returns a function that runs each job to its end without yielding.
 * @throws ScenarioProblem when the plan is invalid
 */
export function createJobRunner(catalogue: Catalogue, plan: ResiliencePlan): (job: Job) => JobResult {
  const factory = new SimulationFactory(catalogue, plan);
  return (job) => {
    const work = beginJob(factory, job);
    for (;;) {
      const step = work.next();
      if (step.done) return step.value;
    }
  };
}
