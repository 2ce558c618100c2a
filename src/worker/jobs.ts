/** Dispatches background jobs. The runner for the latest plan of each kind is cached, as many jobs share one plan. */
import type { JobAsk, JobKind, Jobs } from '../protocol/messages';
import type { HostOptions } from './host-options';
import { JOB_PARTS } from './parts';

type Runner<K extends JobKind> = (job: Jobs[K]['job']) => Jobs[K]['result'] | Promise<Jobs[K]['result']>;

/**
 * Does the setup for a plan, and returns the function that runs its jobs.
 * @throws ScenarioProblem for an invalid plan
 */
export type Opener<K extends JobKind> = (
  plan: Jobs[K]['plan'],
  options: HostOptions,
) => Runner<K> | Promise<Runner<K>>;

export function hostJobs(options: HostOptions) {
  const latest = new Map<JobKind, { key: string; run: unknown }>();
  return async <K extends JobKind>({ kind, plan, job }: JobAsk<K>): Promise<Jobs[K]['result'] | null> => {
    const open: Opener<K> = JOB_PARTS[kind].code[kind];
    const [key, known] = [JSON.stringify(plan), latest.get(kind)];
    const run = known?.key === key ? (known.run as Runner<K>) : await open(plan, options);
    latest.set(kind, { key, run });
    return job === undefined ? null : await run(job);
  };
}
