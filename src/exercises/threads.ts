import type { CheckAnswer, CheckJob, CheckThread } from './types';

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
