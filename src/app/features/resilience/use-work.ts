/** A hook that runs an analysis, such as a resilience report, in its own worker pool while a component is mounted. */
import { useEffect, useState } from 'react';
import { dispatchTo, type RunJob, type ResiliencePlan } from '../../../run/resilience/jobs';
import { maxWorkers, poolSize, WorkerPool } from '../../state/run/worker-pool';

/** More workers take longer to start than they save. */
const MOST_WORKERS = 8;

export interface Work<T> {
  plan: ResiliencePlan;
  /** Dispatches the jobs and combines their results. Resolves to a string with the reason if there is no result. */
  lead: (ask: RunJob, onProgress: (done: number, doing: string) => void) => Promise<T | string>;
}

export type Standing<T> =
  | { is: 'working'; done: number; doing: string }
  | { is: 'stopped' | 'refused'; says: string }
  | { is: 'done'; result: T };

const BEGUN = { is: 'working', done: 0, doing: 'Running the system as it is' } as const;

/** @returns a function that cancels the analysis */
function begin<T>({ plan, lead }: Work<T>, tell: (standing: Standing<T>) => void): () => void {
  const say = (standing: Standing<T>): void => {
    if (!pool.ended) tell(standing);
    if (standing.is !== 'working') pool.end();
  };
  const fail = (problem: unknown): void => {
    say({
      is: 'stopped',
      says: `The runs stopped: ${problem instanceof Error ? problem.message : String(problem)}`,
    });
  };
  // The run on screen is paused, so its core is free too.
  const pool = new WorkerPool(Math.min(MOST_WORKERS, maxWorkers(plan.scenario), poolSize() + 1), fail);
  const work = async (): Promise<void> => {
    const ask = dispatchTo(await pool.open('report', plan));
    const result = await lead(ask, (done, doing) => {
      say({ is: 'working', done, doing });
    });
    say(typeof result === 'string' ? { is: 'refused', says: result } : { is: 'done', result });
  };
  work().catch(fail);
  return () => {
    pool.end();
  };
}

/** @param known a cached result; if given, the analysis does not run */
export function useWork<T>(work: Work<T>, known?: T): { standing: Standing<T>; toggle: () => void } {
  const [standing, setStanding] = useState<Standing<T>>(known ? { is: 'done', result: known } : BEGUN);
  const isWorking = standing.is === 'working';
  useEffect(() => (isWorking ? begin(work, setStanding) : undefined), [work, isWorking]);
  const toggle = (): void => {
    setStanding(isWorking ? { is: 'stopped', says: 'Stopped.' } : BEGUN);
  };
  return { standing, toggle };
}
