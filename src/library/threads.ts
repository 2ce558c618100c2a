/** The threads of a search, a sweep or a check. Each runs the script of its host and answers questions. */
import { parentPort, Worker, workerData } from 'node:worker_threads';
import { trierOf, type TrialPlan } from '../challenges/seed';
import type { Tried } from '../challenges/types';
import type { CheckAnswer, CheckJob, CheckPlan, CheckThread } from '../exercises/types';
import { finish } from '../run/grading/walk';
import { sharedAmong, type Ask, type BreakingPlan, type Job, type JobResult } from '../run/resilience/jobs';
import { runnerOf } from '../run/resilience/runner';
import { MEND_KINDS } from '../run/mending/kinds';
import { Searcher, type Hit, type SearchPlan } from '../run/search/search';
import { SeedBook, type Searched, type Seeds } from '../run/search/seeds';
import { InOrder, Sweeper, type Spared, type Swept } from '../run/sweep/sweep';
import type { SweepPlan } from '../run/sweep/sweep-plan';
import type { Catalogue } from '../scenario/catalogue';
import { promisesOf } from '../scenario/outcome';
import type { Scenario } from '../scenario/types';
import type { Host } from './host';
import { givePulse, newPulse, unlessKeptBusy, watchPulse, type Pulse } from './watchdog';

/** Number of seeds per question. */
const BLOCK = 64;
/** A thread reads its messages at this interval, in milliseconds, because another one may have found a lower seed. */
const SLICE_MS = 50;

type Thread = Worker & { pulse: Pulse };
type Checked = CheckPlan & { scenario: Scenario; invariants: readonly string[] };

/** The task of a thread. */
type Task =
  | { kind: 'search'; plan: SearchPlan }
  | { kind: 'check'; plan: Checked }
  | { kind: 'trials'; plan: TrialPlan }
  | { kind: 'breaking'; plan: BreakingPlan }
  | { kind: 'sweep'; plan: SweepPlan; without: Spared };

/** The function with which a thread handles the seeds it receives. */
function searchFor(catalogue: Catalogue, plan: SearchPlan): (seeds: Seeds) => Searched<Hit> {
  const searcher = new Searcher(catalogue, plan);
  return (seeds) => {
    const untilMs = performance.now() + SLICE_MS;
    return searcher.search(seeds, () => performance.now() < untilMs);
  };
}

function sweepFor(catalogue: Catalogue, plan: SweepPlan, without: Spared): (run: number) => Swept {
  const sweeper = new Sweeper(catalogue, plan, without);
  return (run) => sweeper.run(run);
}

/**
 * The loop of a thread, which answers questions until the search or sweep ends.
 * @param load for a catalogue that loads its code on demand
 */
export async function serveThread(
  catalogue: Catalogue,
  load?: (
    scenario: { nodes: readonly { kind: string }[] },
    promises: readonly string[],
  ) => Promise<unknown> | null,
): Promise<void> {
  const { task, pulse } = workerData as { task: Task; pulse: Pulse };
  givePulse(pulse);
  const { scenario } = task.plan;
  if (task.kind === 'search') {
    await load?.(scenario, promisesOf(task.plan.outcome));
    const search = searchFor(catalogue, task.plan);
    serve((seeds) => search(seeds as Seeds));
  } else if (task.kind === 'check') {
    await load?.(scenario, task.plan.invariants);
    const run = (await import('../exercises/runner')).runnerOf(catalogue, task.plan);
    serve((job) => run(job as CheckJob));
  } else if (task.kind === 'trials') {
    await load?.(scenario, []);
    const trier = trierOf(catalogue, task.plan);
    serve((seed) => finish(trier(seed as number)));
  } else if (task.kind === 'breaking') {
    await Promise.all([load?.(scenario, task.plan.invariants), load?.(MEND_KINDS, [])]);
    const run = runnerOf(catalogue, task.plan);
    serve((job) => run(job as Job));
  } else {
    await load?.(scenario, task.plan.invariants);
    const sweep = sweepFor(catalogue, task.plan, task.without);
    serve((run) => sweep(run as number));
  }
}

function serve(answer: (question: unknown) => unknown): void {
  parentPort?.on('message', (question: unknown) => {
    parentPort?.postMessage(answer(question));
  });
}

/**
 * Lets several threads work on a task; one of them is this thread.
 * @param bundle the script of a thread
 * @param start creates the function with which this thread answers
 * @param work called for each thread with its function, which answers one question at a time
 */
async function withThreads<Q, A>(
  task: Task,
  threads: number,
  bundle: URL,
  start: () => (question: Q) => A,
  work: (ask: (question: Q) => Promise<A>) => Promise<void>,
): Promise<void> {
  if (threads === 1) {
    const answer = start();
    await work((question) => Promise.resolve(answer(question)));
    return;
  }
  const workers = startThreads(task, threads, bundle);
  try {
    await Promise.all(workers.map((worker) => work((question) => ask(worker, question) as Promise<A>)));
  } finally {
    await Promise.all(workers.map((worker) => worker.terminate()));
  }
}

function startThreads(task: Task, length: number, bundle: URL): Thread[] {
  // The flags of the user's program are not for these threads: with --input-type they would not start.
  return Array.from({ length }, () => {
    const pulse = newPulse();
    return Object.assign(new Worker(bundle, { workerData: { task, pulse }, execArgv: [] }), { pulse });
  });
}

function ask(worker: Thread, question: unknown, isOneRun = false): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const end = (): void => {
      worker.off('message', done);
      worker.off('error', fail);
      worker.off('exit', end);
      endWatch();
    };
    const done = (answer: unknown): void => {
      end();
      resolve(answer);
    };
    const fail = (error: unknown): void => {
      end();
      reject(error instanceof Error ? error : new Error(String(error)));
    };
    const endWatch = watchPulse(worker.pulse, fail, isOneRun);
    worker.on('exit', end);
    worker.on('message', done);
    worker.on('error', fail);
    worker.postMessage(question);
  });
}

/** Lets this many threads do the jobs that `lead` asks for. The result is the same for any number. */
export async function breakInThreads<T>(
  host: Host,
  plan: BreakingPlan,
  threads: number,
  lead: (ask: Ask) => Promise<T>,
): Promise<T> {
  // This reports problems with the plan before any thread is started.
  const run = runnerOf(host.catalogue, plan);
  if (threads === 1) return lead(sharedAmong([(job) => Promise.resolve(unlessKeptBusy(() => run(job)))]));
  const workers = startThreads({ kind: 'breaking', plan }, threads, host.thread);
  try {
    return await lead(sharedAmong(workers.map((worker) => (job) => ask(worker, job) as Promise<JobResult>)));
  } finally {
    await Promise.all(workers.map((worker) => worker.terminate()));
  }
}

/** Gives `lead` this many threads for the runs of a check. Even one is not this thread, which watches it. */
export async function checkInThreads<T>(
  host: Host,
  plan: Checked,
  threads: number,
  lead: (threads: CheckThread[]) => Promise<T>,
): Promise<T> {
  // A thread starts with its first run: most wrong code has failed before the others get one.
  const workers: (Thread | undefined)[] = [];
  let isOver = false;
  const threadAt =
    (place: number): CheckThread =>
    async (job) => {
      if (isOver) throw new Error('The check has ended.');
      const worker = (workers[place] ??= startThreads({ kind: 'check', plan }, 1, host.thread)[0]);
      return (await ask(worker, job, true)) as CheckAnswer;
    };
  try {
    return await lead(Array.from({ length: threads }, (_, place) => threadAt(place)));
  } finally {
    isOver = true;
    await Promise.all(workers.flatMap((worker) => worker?.terminate() ?? []));
  }
}

/** Searches with this many threads. The result is the same for any number. */
export async function searchInThreads(
  host: Host,
  plan: SearchPlan,
  seeds: Seeds,
  threads: number,
): Promise<SeedBook<Hit>> {
  const book = new SeedBook<Hit>(seeds, BLOCK);
  await withThreads(
    { kind: 'search', plan },
    threads,
    host.thread,
    () => searchFor(host.catalogue, plan),
    (ask) => book.workThrough(ask),
  );
  return book;
}

/**
 * Makes runs of a sweep with this many threads.
 * @param runs their indexes in the order of the sweep
 * @param take receives the results, in this order for any number of threads
 */
export async function sweepInThreads(
  host: Host,
  plan: SweepPlan,
  without: Spared,
  { from, step, count }: Seeds,
  threads: number,
  take: (swept: Swept, run: number) => void,
): Promise<void> {
  const inOrder = new InOrder<Swept>((swept, place) => {
    take(swept, from + place * step);
  });
  let given = 0;
  await withThreads(
    { kind: 'sweep', plan, without },
    Math.max(1, Math.min(threads, count)),
    host.thread,
    () => sweepFor(host.catalogue, plan, without),
    async (ask) => {
      while (given < count) {
        const place = given++;
        inOrder.note(place, await ask(from + place * step));
      }
    },
  );
}

/** Lets this many threads run the seeds of a challenge that `work` asks for. */
export function tryInThreads(
  host: Host,
  plan: TrialPlan,
  threads: number,
  work: (ask: (seed: number) => Promise<Tried[]>) => Promise<void>,
): Promise<void> {
  const trier = trierOf(host.catalogue, plan);
  return withThreads(
    { kind: 'trials', plan },
    threads,
    host.thread,
    () => (seed: number) => finish(trier(seed)),
    work,
  );
}
