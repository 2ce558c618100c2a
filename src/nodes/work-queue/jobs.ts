/**
 * The observer's record of jobs that were delivered at most once. A queue gives up on every job without an answer, but
 * a job is lost only when it is never done.
 */
import { stateOf, type Context } from '../../kernel/index';
import type { Delivery } from '../../patterns/work-queue/index';
import { CONSUMER } from './kinds';

type Watching = Pick<Context, 'id' | 'observer' | 'nowUs'>;
type Job = { queue: string; id: number; consumer: string; isDone: boolean };

/** The jobs whose fate is open, by queue and position. */
function jobsOf({ observer }: Watching): Map<string, Job> {
  return observer.notes('jobs delivered at most once', () => new Map<string, Job>());
}

export function noteDelivered(ctx: Watching, consumer: string, { message, position }: Delivery): void {
  jobsOf(ctx).set(`${ctx.id} ${position}`, {
    queue: ctx.id,
    id: message.id,
    consumer,
    isDone: false,
  });
}

export function noteJobDone(ctx: Watching, queue: string, position: number): void {
  const jobs = jobsOf(ctx);
  const job = jobs.size > 0 && jobs.get(`${queue} ${position}`);
  if (job) job.isDone = true;
}

/** The consumer still has the job. A paused one may have it among its unread messages. */
function isHeld({ observer }: Watching, { id, consumer }: Job): boolean {
  const node = observer.nodes.find((one) => one.id === consumer);
  if (!node?.up) return false;
  const station = stateOf(node, CONSUMER)?.station;
  const jobs = station ? [...station.workers, ...station.queue] : [];
  return node.pauses > 0 || jobs.some((job) => job?.message.body.id === id);
}

/**
 * Closes the records of this queue's jobs whose fate is known.
 * @returns the ids of those that were never done
 */
export function takeLost(
  ctx: Watching,
  { leases, lost }: { leases: ReadonlyMap<number, unknown>; lost: ReadonlySet<number> },
): number[] {
  const [jobs, gone] = [jobsOf(ctx), [] as number[]];
  for (const [key, job] of jobs) {
    if (job.queue !== ctx.id || leases.has(job.id)) continue;
    const isUndone = lost.has(job.id) && !job.isDone;
    if (isUndone && isHeld(ctx, job)) continue;
    if (isUndone) gone.push(job.id);
    jobs.delete(key);
  }
  return gone;
}
