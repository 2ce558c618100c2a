/** Workers with a bounded queue in front of them. Each request takes a worker for a time, and is then answered. */
import type { Context, Message, ParamsOf, WithParams, Work } from '../../../kernel/index';
import type { NodeSummary, DisplayedTrait } from '../../display/index';
import { timeUs } from '../params/distribution';
import {
  admit,
  busyMeter,
  probeStation,
  queueSlots,
  rejectAsFull,
  release,
  resizeStation,
  spanWaiting,
  stationMetrics,
  takeWaiting,
  waitingCount,
} from '../station';
import type { Job, Station } from '../station';
import { stationParams } from '../params/station';
import { SERVING } from '../../wording/step-words';

type Server = WithParams &
  Pick<Context, 'id' | 'explain' | 'nowUs' | 'gauge' | 'work' | 'sample' | 'reply' | 'span' | 'answerProbe'>;
type PoolParams = ParamsOf<typeof stationParams>;
type Pooled = { station: Station };
type RequestOf<S extends Pooled> = NonNullable<S['station']['queue'][number]>['message'];

/** The trait gives these parameters to its kind. */
const withPool = (ctx: Server) => ctx as Server & { readonly params: PoolParams };

interface PoolOptions<C, S, R extends Message> {
  /** The name of the work: `serve` by default. With a list of types, the work has the name of its request. */
  work?: string | readonly R['type'][];
  /** The time of the work: `serviceUs(ctx)` by default. */
  durationUs?: (ctx: C, request: R, state: S) => number;
  /** Records the spans of the work. By default there is one, `serving`. */
  spans?: (ctx: C, job: Job<R>) => void;
  /** Runs before a free worker takes the next job. It may take jobs out of the queue. */
  beforeNext?: (ctx: C, station: Station) => void;
  newestFirst?: (ctx: C) => boolean;
  /** A factor on the time of the work. */
  slowdown?: (ctx: C, station: Station) => number;
}

export interface WorkerPool<C extends Server, S extends Pooled> extends DisplayedTrait<C, S> {
  /** Gives the pool a request that the kind has looked at first. When there is no room, the request is rejected. */
  take: (ctx: C, state: S, request: RequestOf<S>) => void;
  /** The same, but the kind answers itself when there is no room. @returns whether there was room */
  offer: (ctx: C, state: S, request: RequestOf<S>) => boolean;
}

/**
 * The state of the kind needs `station: createStation()`.
 * @param types the requests that go straight to the pool
 * @param answer runs at the end of the work, when the worker is free again
 */
export function workerPool<C extends Server, S extends Pooled>(
  types: readonly NoInfer<RequestOf<S>['type']>[],
  answer: (ctx: C, state: S, request: NoInfer<RequestOf<S>>, job: Job) => void,
  {
    work = 'serve',
    durationUs,
    spans = spanCalled('serving'),
    beforeNext,
    newestFirst,
    slowdown,
  }: NoInfer<PoolOptions<C, S, RequestOf<S>>> = {},
): WorkerPool<C, S> {
  const beginAt =
    (ctx: C, state: S) =>
    (job: Job, worker: number): void => {
      const { message } = job;
      spanWaiting(ctx, job);
      ctx.work(
        typeof work === 'string' ? work : message.type,
        (durationUs?.(ctx, message, state) ?? serviceUs(ctx)) * (slowdown?.(ctx, state.station) ?? 1),
        worker,
      );
    };
  const offer = (ctx: C, state: S, request: Message): boolean =>
    admit(ctx, state.station, request, withPool(ctx).params.queueCapacity, beginAt(ctx, state));
  const take = (ctx: C, state: S, request: Message): void => {
    if (!offer(ctx, state, request)) rejectAsFull(ctx, state.station, request);
  };
  const finish = (ctx: C, state: S, { data }: Work): void => {
    const job = release(state.station, Number(data), withPool(ctx).params.workers);
    if (job === null) return;
    spans(ctx, job);
    answer(ctx, state, job.message, job);
    beforeNext?.(ctx, state.station);
    takeWaiting(ctx, state.station, beginAt(ctx, state), newestFirst?.(ctx));
  };
  return {
    ...ownPool,
    takes: types.includes('read') ? 'requests' : undefined,
    take,
    offer,
    events: work === 'serve' ? SERVING : {},
    messages: Object.fromEntries(types.map((type) => [type, take])),
    works: Object.fromEntries([work].flat().map((name) => [name, finish])),
    onParams: (ctx, state) => {
      resize(ctx, state);
      takeWaiting(ctx, state.station, beginAt(ctx, state), newestFirst?.(ctx));
    },
  };
}

/** The same workers and queue, for a kind that gives the requests to them itself. */
export const ownPool: DisplayedTrait<Server, Pooled> = {
  takes: 'requests',
  params: stationParams,
  groups: { Workers: Object.keys(stationParams) },
  metrics: stationMetrics,
  onStart: resize,
  onParams: resize,
  onProbe: (ctx, state, probe) => {
    probeStation(withPool(ctx), state, probe);
  },
  summary,
  inspect: ({ station }) => ({ station: { busy: station.busy, waiting: waitingCount(station) } }),
  detail: 'worker-pool',
};

function resize(ctx: Server, { station }: Pooled): void {
  resizeStation(station, withPool(ctx).params.workers);
}

function summary({ station }: Pooled, params: object): Partial<NodeSummary> {
  const { workers, queueCapacity } = params as PoolParams;
  return {
    meters: [busyMeter(workers)],
    slots: queueSlots(station, queueCapacity),
  };
}

/** Draws a time of work, in the shape that the parameters give. */
export function serviceUs(ctx: Server, meanMs?: number): number {
  const { serviceTimeMs, serviceShape, serviceCv } = withPool(ctx).params;
  return ctx.sample('service', timeUs(meanMs ?? serviceTimeMs, serviceShape, serviceCv));
}

/** One span for the work. Without a name it has that of the request. */
export function spanCalled(name?: string): (ctx: Server, job: Job) => void {
  return (ctx, { startedAtUs, message }) => {
    ctx.span(name ?? message.type, startedAtUs, message);
  };
}
