/** Waiting requests whose answer nobody needs any more. */
import { US_PER_MS, type Context, type Message } from '../../kernel/index';
import { isTooLate } from '../../patterns/retrying/index';
import { lasting, type Explanation } from '../wording/phrases';
import { dequeue, findWaiting, removeWaiting, showLoad, type Station } from './station';
import { slowdownOf, type overloadParams } from './params/overload';

type Dropping = Pick<
  Context<typeof overloadParams>,
  'id' | 'explain' | 'params' | 'nowUs' | 'span' | 'gauge' | 'abandon' | 'reply'
>;

/** Drops the late requests that would be next. A caller that still waits is told. */
function dropLate(ctx: Dropping, station: Station): void {
  const newestFirst = ctx.params.discipline === 'lifo';
  while (ctx.params.dropsLate) {
    const job = station.queue.at(newestFirst ? -1 : station.head);
    if (!job || !isTooLate(job.message.deadlineUs, ctx.nowUs, ctx.params.spareTimeMs * US_PER_MS)) return;
    dequeue(station, newestFirst);
    ctx.explain?.(job.message.request, ...describeLate(ctx, job.message));
    ctx.span('waiting', job.arrivedAtUs, job.message);
    if (ctx.nowUs >= job.message.deadlineUs) ctx.abandon(job.message, 'dropped');
    else ctx.reply(job.message, 'dropped');
  }
}

export function dropCancelled(ctx: Dropping, { station }: { station: Station }, note: Message): void {
  const job = ctx.params.dropsCancelled ? findWaiting(station, note) : null;
  if (job === null) return;
  removeWaiting(station, job.message);
  ctx.span('waiting', job.arrivedAtUs, job.message);
  ctx.abandon(job.message, 'cancelled');
  showLoad(ctx, station);
}

/** The options of the `workerPool` of a kind with `overloadParams`. */
export const underOverload = {
  beforeNext: dropLate,
  newestFirst: ({ params }: Dropping): boolean => params.discipline === 'lifo',
  slowdown: ({ params }: Dropping, station: Station): number => slowdownOf(params, station),
};

export function describeLate(
  { id, nowUs }: Pick<Context, 'id' | 'nowUs'>,
  { deadlineUs }: Message,
): Explanation {
  const when =
    deadlineUs > nowUs
      ? `is only ${lasting(deadlineUs - nowUs)} away`
      : `passed ${lasting(nowUs - deadlineUs)} ago`;
  return ['dropped', `{${id}} drops the request without working on it: its deadline ${when}.`];
}
