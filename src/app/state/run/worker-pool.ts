/** A pool of Web Workers for background jobs that simulate many runs. The run on screen keeps its own worker. */
import type { JobRequest, JobKind, Jobs } from '../../../protocol/messages';
import type { Scenario } from '../../../scenario/system/types';
import { forPrograms } from '../programs/load';
import { RequestProblem, WorkerClient } from './client';

type JobRunner<K extends JobKind> = (job: Jobs[K]['job']) => Promise<Jobs[K]['result']>;

/** Returns a function that runs the jobs of a plan on this worker. */
export function jobRunnerOf<K extends JobKind>(
  client: WorkerClient,
  kind: K,
  plan: Jobs[K]['plan'],
): JobRunner<K> {
  return (job) => client.request('job', 0, { kind, plan, job } as JobRequest);
}

export class WorkerPool {
  readonly clients: WorkerClient[];
  ended = false;

  /** @param onBroken called with the reason when a worker fails before the work has ended */
  constructor(size: number, onBroken: (problem: string) => void) {
    const handleFailure = (problem: string): void => {
      if (!this.ended) onBroken(problem);
      this.end();
    };
    const createClient = (): WorkerClient =>
      new WorkerClient({ onFrame: () => undefined, onBroken: handleFailure });
    this.clients = Array.from({ length: size }, createClient);
  }

  /** Prepares all workers for the jobs of a plan. */
  async open<K extends JobKind>(kind: K, plan: Jobs[K]['plan']): Promise<JobRunner<K>[]> {
    await Promise.all(this.clients.map((client) => client.request('job', 0, { kind, plan } as JobRequest)));
    return this.clients.map((client) => jobRunnerOf(client, kind, plan));
  }

  /** Does the work, then ends the workers. @returns null when it was cancelled or rejected, or a worker has failed */
  async run<T>(work: () => Promise<T>, onRejected: (problem: string) => void): Promise<T | null> {
    try {
      return await work();
    } catch (error) {
      // Requests of cancelled work fail, and this error is expected.
      if (!(error instanceof RequestProblem)) throw error;
      if (!this.ended) onRejected(error.message);
      return null;
    } finally {
      this.end();
    }
  }

  /** Closes all workers but the first. */
  keepOne(): WorkerClient | undefined {
    const [client, ...others] = this.clients;
    for (const other of others) other.close();
    return client;
  }

  end(): void {
    this.ended = true;
    for (const client of this.clients) client.close();
  }
}

/** The most workers that the browser's memory allows for a scenario. Only user code sets a limit. */
export const maxWorkers = (scenario?: Scenario): number => forPrograms.fittingWorkers?.(scenario) ?? Infinity;

/** One worker for each core, except one core for the page itself. */
export function poolSize(): number {
  return Math.max(1, navigator.hardwareConcurrency - 1);
}
