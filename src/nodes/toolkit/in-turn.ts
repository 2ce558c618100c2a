/** A single processor without a worker pool: it works on one request at a time, in the order of their arrival. */
import type { Context, Message } from '../../kernel/index';

/** The name of the work for the first request of the queue. */
export const LOOKUP = 'lookup';
/** Further requests are rejected. */
const MOST_QUEUED = 1000;

type Processor = Pick<Context, 'work' | 'reply'>;

export function queueLookup<M extends Message>(ctx: Processor, queue: M[], message: M, us: number): void {
  if (queue.length >= MOST_QUEUED) ctx.reply(message, 'rejected');
  else if (queue.push(message) === 1) ctx.work(LOOKUP, us);
}

/** The work `LOOKUP` has ended. Begins the next one, which takes `us`, and returns the request that is done. */
export function finishLookup<M extends Message>(ctx: Processor, queue: M[], us: number): M {
  if (queue.length > 1) ctx.work(LOOKUP, us);
  return queue.splice(0, 1)[0];
}
