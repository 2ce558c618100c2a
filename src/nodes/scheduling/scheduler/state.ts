import type { Context } from '../../../kernel/index';
import type { Job, SchedulerStep } from '../../../patterns/scheduling/index';
import type { Leasing } from '../../leases/leasing';
import type { Run, SchedulerMessages } from '../messages';
import type { schedulerParams } from './params';

export type SchedulerContext = Context<typeof schedulerParams, SchedulerMessages>;

/** What the leader does next for a job. All but `prepare` are calls, which it repeats until they succeed. */
export type Task =
  | { readonly does: 'lastRun'; readonly step: SchedulerStep; readonly due: number }
  | { readonly does: 'aboutTo'; readonly step: SchedulerStep }
  | { readonly does: 'findRun' | 'prepare' | 'launch' | 'launched'; readonly run: Run };

/** The leader's work on one job. */
export type Lane = {
  readonly job: Job;
  /** The leader believes that all due times up to this instant are handled. */
  through: number;
  lastRun: number | null;
  task: Task | null;
  isWaiting: boolean;
};

export type SchedulerState = {
  leasing: Leasing;
  /** The instant at which its clock showed 0. */
  start: number;
  /** By the name of the job. Null until a leader has read the job store. */
  lanes: Map<string, Lane> | null;
  /** Launches that the queue has confirmed. */
  launches: number;
};

/** The key of the policies of its calls. */
export const CALLS = 'calls';
