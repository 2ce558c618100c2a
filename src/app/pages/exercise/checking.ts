/** Checks a learner's program in a pool of web workers. */
import { check } from '../../../exercises/shared/check';
import { exerciseOf } from '../../../exercises/shared/list';
import { scenarioOf } from '../../../exercises/shared/scenario';
import { toleratingSlowExtensions } from '../../../exercises/shared/threads';
import type {
  Checking,
  CheckOptions,
  CheckPlan,
  CheckThread,
  Failure,
} from '../../../exercises/shared/types';
import { CheckWorker } from '../../state/programs/check-worker';
import { fittingWorkers } from '../../state/programs/pool-limit';
import { poolSize } from '../../state/run/worker-pool';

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
  // The run on screen is paused, so its core is free too.
  const length = Math.min(MAX_WORKERS, workerLimit, poolSize() + 1);
  const workers = Array.from({ length }, () => new CheckWorker(plan));
  const closeAll = (): void => {
    for (const worker of workers) worker.close();
  };
  signal?.addEventListener('abort', closeAll);
  const reportingFailures =
    (thread: CheckThread): CheckThread =>
    async (job) => {
      const result = await thread(job);
      if (result.failure && !job.inputs && !job.moves) onFailure?.(result.failure);
      return result;
    };
  try {
    await Promise.all(workers.map((worker) => worker.open()));
    const threads = workers.map((worker) => toleratingSlowExtensions((job) => worker.run(job)));
    return await check(plan, threads.map(reportingFailures), options);
  } finally {
    signal?.removeEventListener('abort', closeAll);
    closeAll();
  }
}
