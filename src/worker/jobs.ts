/** Dispatches background jobs. The runner for the latest plan of each kind is cached, as many jobs share one plan. */
import type { JobRequest, JobKind, Jobs } from '../protocol/messages';
import type { HostOptions } from './host-options';
import { JOB_MODULES } from './parts';

type Runner<K extends JobKind> = (job: Jobs[K]['job']) => Jobs[K]['result'] | Promise<Jobs[K]['result']>;

/**
 * Does the setup for a plan, and returns the function that runs its jobs.
 * @throws ScenarioProblem for an invalid plan
 */
export type JobFactory<K extends JobKind> = (
  plan: Jobs[K]['plan'],
  options: HostOptions,
) => Runner<K> | Promise<Runner<K>>;

export function createJobHandler(options: HostOptions) {
  const latest = new Map<JobKind, { key: string; run: unknown }>();
  return async <K extends JobKind>({ kind, plan, job }: JobRequest<K>): Promise<Jobs[K]['result'] | null> => {
    const open: JobFactory<K> = JOB_MODULES[kind].code[kind];
    const [key, cached] = [JSON.stringify(plan), latest.get(kind)];
    const run = cached?.key === key ? (cached.run as Runner<K>) : await open(plan, options);
    latest.set(kind, { key, run });
    return job === undefined ? null : await run(job);
  };
}
