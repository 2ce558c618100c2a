/** A hook that runs an analysis, such as a resilience report, in its own worker pool while a component is mounted. */
import { useEffect, useState } from 'react';
import { dispatchTo, type RunJob, type ResiliencePlan } from '../../../report/shared/jobs';
import { useHeldWhileAiming } from './aiming';
import { maxWorkers, poolSize, WorkerPool } from '../../state/run/worker-pool';

/** More workers take longer to start than they save. */
const MAX_WORKERS = 8;

export interface Analysis<T> {
  plan: ResiliencePlan;
  /** Dispatches the jobs and combines their results. Resolves to a string with the reason if there is no result. */
  coordinate: (
    runJob: RunJob,
    onProgress: (progress: number, activity: string) => void,
    onPartial: (soFar: T) => void,
  ) => Promise<T | string>;
}

/**
 * `done` is the progress from 0 to 1, and `doing` names the current phase. `soFar` is the incomplete result, if the
 * analysis gives one. `failed`: a worker broke. `refused`: there is no result.
 */
export type AnalysisStatus<T> =
  | { is: 'working'; done: number; doing: string; soFar?: T }
  | { is: 'stopped' | 'failed' | 'refused'; says: string; soFar?: T }
  | { is: 'done'; result: T };

/** The result, or the part of it that is there. */
export const resultSoFar = <T>(status: AnalysisStatus<T>): T | undefined =>
  status.is === 'done' ? status.result : status.soFar;

const INITIAL_STATUS = { is: 'working', done: 0, doing: 'Running the system as it is' } as const;

/** @returns a function that cancels the analysis */
function startAnalysis<T>(
  { plan, coordinate }: Analysis<T>,
  onStatus: (status: AnalysisStatus<T>) => void,
): () => void {
  let working: AnalysisStatus<T> & { is: 'working' } = INITIAL_STATUS;
  const update = (status: AnalysisStatus<T>): void => {
    if (!pool.ended) onStatus(status);
    if (status.is === 'working') working = status;
    else pool.end();
  };
  const fail = (error: unknown): void => {
    const says = `The runs stopped: ${error instanceof Error ? error.message : String(error)}`;
    update({ is: 'failed', says, soFar: working.soFar });
  };
  // The run on screen is paused, so its core is free too.
  const pool = new WorkerPool(Math.min(MAX_WORKERS, maxWorkers(plan.scenario), poolSize() + 1), fail);
  const run = async (): Promise<void> => {
    const runJob = dispatchTo(await pool.open('report', plan));
    const result = await coordinate(
      runJob,
      (progress, activity) => {
        update({ ...working, done: progress, doing: activity });
      },
      (soFar) => {
        update({ ...working, soFar });
      },
    );
    update(typeof result === 'string' ? { is: 'refused', says: result } : { is: 'done', result });
  };
  run().catch(fail);
  return () => {
    pool.end();
  };
}

/** @param cached a cached result; if given, the analysis does not run */
export function useAnalysis<T>(
  analysis: Analysis<T>,
  cached?: T,
): { status: AnalysisStatus<T>; toggle: () => void } {
  const [status, setStatus] = useState<AnalysisStatus<T>>(
    cached ? { is: 'done', result: cached } : INITIAL_STATUS,
  );
  const isWorking = status.is === 'working';
  useEffect(() => (isWorking ? startAnalysis(analysis, setStatus) : undefined), [analysis, isWorking]);
  const toggle = (): void => {
    if (status.is === 'done') return;
    setStatus(isWorking ? { is: 'stopped', says: 'Stopped.', soFar: status.soFar } : INITIAL_STATUS);
  };
  const held = useHeldWhileAiming(status);
  // Only the progress bar may move meanwhile.
  const progress = isWorking ? { done: status.done, doing: status.doing } : { done: 1, doing: 'Finishing' };
  return { status: held.is === 'working' ? { ...held, ...progress } : status, toggle };
}
