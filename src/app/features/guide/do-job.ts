import type { JobRequest, JobKind, Jobs } from '../../../protocol/messages';
import { controller } from '../../state/run/controller';

/** Has the worker of the run on screen do a job. A refusal is shown to the user, and the result is null. */
export function doJob<K extends JobKind>(
  kind: K,
  plan: Jobs[K]['plan'],
  job: Jobs[K]['job'],
): Promise<Jobs[K]['result'] | null> {
  return controller.request('job', { kind, plan, job } as JobRequest);
}
