/** Additional workers for work that takes many runs. The run on screen keeps its own worker. */
import type { Scenario } from '../../../scenario/types';
import { forPrograms } from '../programs/load';
import { WorkerClient } from './client';

/** A worker reads its messages after this time of work, in milliseconds. */
export const SLICE_MS = 100;

export class WorkerPool {
  readonly clients: WorkerClient[];
  ended = false;

  /** @param onBroken called with the reason when a worker fails before the work has ended */
  constructor(size: number, onBroken: (problem: string) => void) {
    const broken = (problem: string): void => {
      if (!this.ended) onBroken(problem);
      this.end();
    };
    const make = (): WorkerClient => new WorkerClient({ onFrame: () => undefined, onBroken: broken });
    this.clients = Array.from({ length: size }, make);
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

/** For the scenario on screen. */
export const mostWorkers = (scenario?: Scenario): number =>
  forPrograms.fittingWorkers?.(scenario) ?? Infinity;

/** One worker for each core, except one core for the page itself. */
export function poolSize(): number {
  return Math.max(1, navigator.hardwareConcurrency - 1);
}
