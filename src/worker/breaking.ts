/** The background job for a resilience report, or for a search for actions that would have saved a failed run. */
import { Ground } from '../run/resilience/ground';
import { beginJob } from '../run/resilience/runner';
import { builtIn } from '../scenario/parts';
import { inSlices } from './in-slices';
import type { Opener } from './jobs';
import { LONG_SLICE_MS } from './slices';

export const report: Opener<'report'> = (plan, options) => {
  const ground = new Ground(builtIn, plan);
  return (job) => inSlices(beginJob(ground, job), options, LONG_SLICE_MS);
};
