import { isAlarm } from '../../nodes/own-code/shared/watchdog';
import { isClientAction } from '../../nodes/own-code/own-clients/extension';
import { isExtendedSeed } from './extension';
import type { CheckAnswer, CheckJob, CheckThread } from './types';

/**
 * Right code may be too slow for a burst or a long stretch, so the watchdog ends an extension without a failure. The
 * stopped run is lost, and its usual part runs again. An alarm in that part still rejects.
 */
export function toleratingSlowExtensions(thread: CheckThread): CheckThread {
  return (job) =>
    thread(job).catch((error: unknown) => {
      const isExtended = job.inputs
        ? job.inputs.some(isClientAction)
        : !job.moves && isExtendedSeed(job.seed);
      if (!isExtended || !(error instanceof Error) || !isAlarm(error.message)) throw error;
      return thread({ ...job, skipsExtension: true });
    });
}

/**
 * Runs jobs on all threads, and hands over the answers in the order of the jobs. So the number of threads changes no
 * result.
 * @param take returns true when it needs no more answers
 */
export async function inOrder(
  threads: readonly CheckThread[],
  jobs: readonly CheckJob[],
  take: (answer: CheckAnswer, index: number) => boolean,
  isStopped: () => boolean,
): Promise<void> {
  const early = new Map<number, CheckAnswer | { error: unknown }>();
  let [given, taken, isOver] = [0, 0, false];
  const handOver = (): void => {
    for (let next = early.get(taken); next && !isOver; next = early.get(taken)) {
      early.delete(taken);
      isOver = 'error' in next || take(next, taken++);
      // A host may end its threads to stop.
      if ('error' in next && !isStopped()) throw next.error;
    }
  };
  const work = async (thread: CheckThread): Promise<void> => {
    while (!isOver && given < jobs.length && !isStopped()) {
      const index = given++;
      const answer = await thread(jobs[index]).catch((error: unknown) => ({ error }));
      early.set(index, answer);
      handOver();
      if ('error' in answer) return;
    }
  };
  await Promise.all(threads.map(work));
}
