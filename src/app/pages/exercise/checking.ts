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
  const fitting = fittingWorkers(exercise && scenarioOf(exercise, plan.program));
  const problems: string[] = [];
  // The run on screen is paused, so its core is free too.
  const pool = new WorkerPool(Math.min(MAX_WORKERS, fitting, poolSize() + 1), (problem) =>
    problems.push(problem),
  );
  const end = (): void => {
    pool.end();
  };
  signal?.addEventListener('abort', end);
  const reportingFailures =
    (thread: CheckThread): CheckThread =>
    async (job) => {
      const answer = await thread(job);
      if (answer.failure && !job.inputs && !job.moves) onFailure?.(answer.failure);
      return answer;
    };
  try {
    return await check(plan, (await pool.open('check', plan)).map(reportingFailures), options);
  } catch (cause) {
    throw problems.length > 0 ? new Error(problems[0], { cause }) : cause;
  } finally {
    signal?.removeEventListener('abort', end);
    end();
  }
}
