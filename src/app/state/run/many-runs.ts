/** Makes all runs of a sweep with workers in the background. Only one such job runs at a time. */
import type { ChartStretch, RunId, SweepPlan, SweptRun } from '../../../protocol/messages';
import { runCount } from '../../../run/sweep/sweep-plan';
import type { ChartSpec } from '../../../scenario/types';
import { RequestProblem, type WorkerClient } from './client';
import { mostWorkers, WorkerPool, poolSize, SLICE_MS } from './worker-pool';
import { notify } from './store';

/** The runs to make, and the receivers of their results. */
export interface Job {
  plan: SweepPlan;
  charts: readonly ChartSpec[];
  /** The ranges of the charts that are needed from every run. */
  lines: readonly ChartStretch[];
  /** Receives the result of each run, in any order. */
  take: (swept: SweptRun, place: number) => void;
}

/** The id of the sweep: a worker has one sweep open at a time. */
const SWEEP: RunId = 1;

let pool: WorkerPool | null = null;

/** Cancels the current job, if there is one. */
export function stopManyRuns(): void {
  pool?.end();
  pool = null;
}

/**
 * Makes the runs of some jobs, one job after the other. A job in progress is cancelled first.
 * @returns whether all runs were made. They are not if the jobs were cancelled or a job is invalid. The user is told
 * about an invalid job
 */
export async function makeManyRuns(jobs: readonly Job[]): Promise<boolean> {
  stopManyRuns();
  const own = new WorkerPool(Math.min(poolSize(), mostWorkers(jobs[0]?.plan.scenario)), (problem) => {
    notify(`The runs in the background stopped: ${problem}`, 'bad', undefined, 'background');
  });
  pool = own;
  const told = new Set<string>();
  const tell = ({ refusals }: SweptRun): void => {
    for (const sentence of refusals) if (!told.has(sentence)) notify(sentence, 'warn');
    for (const sentence of refusals) told.add(sentence);
  };
  try {
    for (const job of jobs) await work(own, job, tell);
    return true;
  } catch (error) {
    // Requests of a cancelled job fail, and this error is expected.
    if (!(error instanceof RequestProblem)) throw error;
    if (!own.ended) notify(error.message, 'bad');
    return false;
  } finally {
    own.end();
    if (pool === own) pool = null;
  }
}

/** Makes the runs of one job with these workers. */
export async function work(
  { clients }: WorkerPool,
  job: Job,
  tell: (swept: SweptRun) => void,
): Promise<void> {
  const runs = runCount(job.plan);
  let given = 0;
  const workOff = async (client: WorkerClient): Promise<void> => {
    await client.request('openSweep', SWEEP, { plan: job.plan, charts: job.charts, lines: job.lines });
    while (given < runs) {
      const place = given++;
      let swept: SweptRun | null = null;
      while (!swept) swept = await client.request('sweepRun', SWEEP, { place, budgetMs: SLICE_MS });
      tell(swept);
      job.take(swept, place);
    }
  };
  await Promise.all(clients.map(workOff));
}
