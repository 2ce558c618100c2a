/** Runs parameter sweeps on a pool of background workers. Starting a sweep cancels the previous one. */
import type { ChartStretch, SweepPlan, SweptRun } from '../../../protocol/messages';
import { runCount } from '../../../run/sweep/sweep-plan';
import type { SignalFigure } from '../../../scenario/signal-figures';
import type { ChartSpec } from '../../../scenario/types';
import { mostWorkers, WorkerPool, poolSize } from './worker-pool';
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

/** The results of one run as a row: the chosen signals (such as p99 latency), then the charts' summary values. */
export function valuesOf(signals: readonly SignalFigure[], swept: SweptRun): number[] {
  return [...signals.map(({ signal }) => swept.signals?.[signal] ?? NaN), ...swept.figures];
}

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
  const makeAll = async (): Promise<boolean> => {
    for (const job of jobs) await work(own, job, tell);
    return true;
  };
  const isDone = await own.run(makeAll, (problem) => {
    notify(problem, 'bad');
  });
  return isDone ?? false;
}

/** Makes the runs of one job with these workers. */
export async function work(own: WorkerPool, job: Job, tell?: (swept: SweptRun) => void): Promise<void> {
  const threads = await own.open('sweep', { ...job.plan, charts: job.charts, lines: job.lines });
  const runs = runCount(job.plan);
  let given = 0;
  const workOff = async (thread: (place: number) => Promise<SweptRun>): Promise<void> => {
    while (given < runs) {
      const place = given++;
      const swept = await thread(place);
      tell?.(swept);
      job.take(swept, place);
    }
  };
  await Promise.all(threads.map(workOff));
}
