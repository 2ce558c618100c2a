/** Checks a learner's program in a pool of web workers. */
import { check } from '../../../exercises/check';
import { exerciseOf } from '../../../exercises/list';
import { scenarioOf } from '../../../exercises/scenario';
import type { Checking, CheckOptions, CheckPlan, CheckThread, Failure } from '../../../exercises/types';
import { fittingWorkers } from '../../state/programs/pool-limit';
import { poolSize, WorkerPool } from '../../state/run/worker-pool';

const MAX_WORKERS = 8;

interface Options extends CheckOptions {
  /** Terminates the workers immediately, even in the middle of a run. */
  signal?: AbortSignal;
  /** Gets the failure of each seed, before it is shrunk. */
  onFailure?: (failure: Failure) => void;
}

/** Rejects with a readable message if a worker fails or the watchdog terminates one. Also rejects when aborted. */
export async function checkInWorkers(plan: CheckPlan, options: Options = {}): Promise<Checking> {
  const { signal, onFailure } = options;
  const exercise = exerciseOf(plan.exercise);
  const workerLimit = fittingWorkers(exercise && scenarioOf(exercise, plan.program));
  const workerErrors: string[] = [];
  // The run on screen is paused, so its core is free too.
  const pool = new WorkerPool(Math.min(MAX_WORKERS, workerLimit, poolSize() + 1), (problem) =>
    workerErrors.push(problem),
  );
  const closePool = (): void => {
    pool.end();
  };
  signal?.addEventListener('abort', closePool);
  const reportingFailures =
    (thread: CheckThread): CheckThread =>
    async (job) => {
      const result = await thread(job);
      if (result.failure && !job.inputs && !job.moves) onFailure?.(result.failure);
      return result;
    };
  try {
    return await check(plan, (await pool.open('check', plan)).map(reportingFailures), options);
  } catch (cause) {
    throw workerErrors.length > 0 ? new Error(workerErrors[0], { cause }) : cause;
  } finally {
    signal?.removeEventListener('abort', closePool);
    closePool();
  }
}
