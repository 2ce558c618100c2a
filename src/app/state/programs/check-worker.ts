/** A Web Worker for the runs of a check. When the watchdog has terminated it, the next run starts a new one. */
import type { CheckAnswer, CheckJob, CheckPlan } from '../../../exercises/shared/types';
import { isAlarm } from '../../../nodes/own-code/shared/watchdog';
import { WorkerClient } from '../run/client';
import { jobRunnerOf } from '../run/worker-pool';

export class CheckWorker {
  private readonly plan: CheckPlan;
  private client = this.createClient();
  private needsRestart = false;

  constructor(plan: CheckPlan) {
    this.plan = plan;
  }

  /** Loads the code that the runs need. */
  async open(): Promise<void> {
    await this.client.request('job', 0, { kind: 'check', plan: this.plan });
  }

  run(job: CheckJob): Promise<CheckAnswer> {
    if (this.needsRestart) this.client = this.createClient();
    this.needsRestart = false;
    return jobRunnerOf(this.client, 'check', this.plan)(job);
  }

  /** Pending and later runs reject. */
  close(): void {
    this.needsRestart = false;
    this.client.close();
  }

  private createClient(): WorkerClient {
    return new WorkerClient({
      onFrame: () => undefined,
      onBroken: (problem) => {
        this.needsRestart = isAlarm(problem);
      },
    });
  }
}
