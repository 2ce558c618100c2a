/** The background job for a resilience report, or for a search for actions that would have saved a failed run. */
import { SimulationFactory } from '../report/runs/simulation-factory';
import { beginJob } from '../report/runs/runner';
import { builtIn } from '../scenario/model/parts';
import { runInSlices } from './in-slices';
import type { JobFactory } from './jobs';
import { LONG_SLICE_MS } from './slices';

export const report: JobFactory<'report'> = (plan, options) => {
  const ground = new SimulationFactory(builtIn, plan);
  return (job) => runInSlices(beginJob(ground, job), options, LONG_SLICE_MS);
};
