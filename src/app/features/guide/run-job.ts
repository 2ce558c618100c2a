/** Runs the background jobs of guides. */
import type { JobRequest, JobKind, Jobs } from '../../../protocol/messages';
import { controller } from '../../state/run/controller';

/** Runs a job in the current run's worker. If it is rejected, the user is notified and the result is null. */
export function runJob<K extends JobKind>(
  kind: K,
  plan: Jobs[K]['plan'],
  job: Jobs[K]['job'],
): Promise<Jobs[K]['result'] | null> {
  return controller.request('job', { kind, plan, job } as JobRequest);
}
