/** What a service or a database does when more requests come than it can serve. */
import { choice, int, onOff, real, type ParamsOf } from '../../../kernel/index';
import { lateParams } from './late';
import { waitingCount, type Station } from '../station';

export const disciplineParam = choice({
  title: 'Queue order',
  help: 'Which queued request is processed next.',
  options: [
    { value: 'fifo', title: 'oldest first (FIFO)', help: 'fair, but under overload all requests are late' },
    {
      value: 'lifo',
      title: 'newest first (LIFO)',
      help: 'unfair, but under overload some requests are in time',
    },
  ],
  default: 'fifo',
});

const when = { param: 'slowsDown', is: [true] };

export const slowdownParams = {
  slowsDown: onOff({
    title: 'Slow down under load',
    help: 'Work takes longer when the server holds many requests, as with lock contention or garbage collection.',
    default: false,
  }),
  slowsAbove: int({
    title: 'Full speed up to',
    help: 'This many requests can be in progress or queued before the server slows down.',
    unit: 'requests',
    min: 1,
    max: 1_000_000,
    default: 10,
    logScale: true,
    when,
  }),
  slowdownRatio: real({
    title: 'Slowdown per request',
    help: 'Each further request adds this fraction to the service time. With 0.05, twenty more requests double it.',
    unit: '',
    min: 0,
    max: 10,
    default: 0.05,
    when,
  }),
};

/** The factor on the time of work that begins now. */
export function slowdownOf(params: ParamsOf<typeof slowdownParams>, station: Station): number {
  if (!params.slowsDown) return 1;
  return 1 + params.slowdownRatio * Math.max(0, station.busy + waitingCount(station) - params.slowsAbove);
}

/** Of databases, replicas and shards. */
export const overloadParams = {
  discipline: disciplineParam,
  ...lateParams,
  dropsCancelled: onOff({
    title: 'Drop cancelled requests',
    help: 'A queued request leaves the queue when its caller cancels it. A query that has begun runs to its end.',
    default: true,
  }),
  ...slowdownParams,
};
