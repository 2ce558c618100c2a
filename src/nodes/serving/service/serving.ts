/** The workers of a service: the choice of the next request, its service time, and its end. */
import { isGood, US_PER_MS, type Plain, type Probe, type Status } from '../../../kernel/index';
import { learn } from '../../../patterns/concurrency-limit/index';
import { isTooLate } from '../../../patterns/retrying/index';
import { countServed } from '../../../patterns/rollout/tally';
import { describeLate } from '../../toolkit/dropping';
import { lasting } from '../../wording/phrases';
import {
  assign,
  dequeue,
  probeStation,
  release,
  showBusy,
  spanWaiting,
  takeOut,
  waitingCount,
  type Job,
} from '../../toolkit/station';
import { serviceUs } from '../../toolkit/traits/worker-pool';
import { busyUsOf, compute } from './cores';
import { drawUs, drawWay } from './drawing';
import { beginErrand, isPoison } from './errand';
import { demand } from './feed';
import { countWaiting, findNextServed } from './priority';
import { freeMemory, insideCount, limitSettings, type ServiceState } from './state';
import type { ServiceContext } from './context';
import { recordRequest } from './telemetry';

export function isLate({ params, nowUs }: ServiceContext, { message }: Job): boolean {
  return params.dropsLate && isTooLate(message.deadlineUs, nowUs, params.spareTimeMs * US_PER_MS);
}

/** Ends a request that is too late. A caller that still waits is told at once. */
export function dropLate(ctx: ServiceContext, { message, arrivedAtUs }: Job): void {
  ctx.span('waiting', arrivedAtUs, message);
  ctx.count('droppedLate');
  ctx.explain?.(message.request, ...describeLate(ctx, message));
  if (ctx.nowUs >= message.deadlineUs) ctx.abandon(message, 'dropped');
  else ctx.reply(message, 'dropped');
}

/** A worker begins a job. Its way, its first work and its failure are drawn now. */
export function serve(ctx: ServiceContext, state: ServiceState, job: Job, worker: number): void {
  spanWaiting(ctx, job);
  const { hangRatio, hangMs, failureRatio, failsFast } = ctx.params;
  const way = drawWay(ctx, state.plans, job.message);
  state.errands[worker] = way && beginErrand(way);
  const hangs = hangRatio > 0 && ctx.uniform('hangs') < hangRatio;
  const fails =
    hangs || isPoison(job.message) || (failureRatio > 0 && ctx.uniform('failures') < failureRatio);
  if (fails) job.status = 'failed';
  if (hangs)
    ctx.explain?.(
      job.message.request,
      'hangs',
      `The request hangs in {${ctx.id}}, and blocks a worker for ${lasting(hangMs * US_PER_MS)}.`,
    );
  // A request that hangs holds no core.
  if (hangs) state.works[worker] = ctx.work('serve', hangMs * US_PER_MS, worker);
  else if (fails && failsFast) compute(ctx, state, worker, 0);
  else compute(ctx, state, worker, way ? drawUs(ctx, way.steps[0].workMs ?? 0) : serviceUs(ctx));
}

/** A worker has finished its job. The answer is sent and the next job begins. */
export function finish(
  ctx: ServiceContext,
  state: ServiceState,
  worker: number,
  status: Status,
  answer: Plain,
): void {
  const { station } = state;
  const inside = insideCount(state);
  const job = release(station, worker, ctx.params.workers);
  if (job === null) return;
  freeMemory(ctx);
  if (state.limit !== null) learnFrom(ctx, state, job, status, inside);
  if (state.sidecar && status !== 'cancelled') countServed(state.sidecar.served, isGood(status));
  recordRequest(ctx, state, job, worker, status);
  ctx.span('serving', job.startedAtUs, job.message);
  ctx.observe('responseTimeMs', (ctx.nowUs - job.arrivedAtUs) / US_PER_MS);
  if (status === 'cancelled') ctx.abandon(job.message, 'cancelled');
  // Without an answer, a topic waits before it sends the message again.
  else if (job.message.type === 'news' && !isGood(status)) ctx.abandon(job.message, 'dropped');
  else {
    if (job.message.deadlineUs > 0 && ctx.nowUs > job.message.deadlineUs) ctx.count('servedLate');
    ctx.reply(job.message, status, answer);
  }
  takeNext(ctx, state);
  demand(ctx, state);
}

/**
 * The statuses from which the adaptive limit learns. Refusals and fallbacks are fast under any load, so they say
 * nothing.
 */
const TEACHES: ReadonlySet<Status> = new Set(['completed', 'failed', 'timedOut']);

function learnFrom(
  ctx: ServiceContext,
  { limit }: ServiceState,
  job: Job,
  status: Status,
  inside: number,
): void {
  if (limit === null || !TEACHES.has(status)) return;
  learn(limit, limitSettings(ctx), ctx.nowUs, ctx.nowUs - job.arrivedAtUs, inside, isGood(status));
  showLimit(ctx, limit);
}

/** Updates the gauge of the adaptive limit; 0 when there is none. */
export function showLimit(ctx: ServiceContext, limit: ServiceState['limit']): void {
  ctx.gauge('concurrencyLimit', limit === null ? 0 : Math.floor(limit.value));
}

export function answerProbe(ctx: ServiceContext, state: ServiceState, probe: Probe): void {
  const draining = state.draining || !state.loading.isLoaded;
  probeStation(ctx, state, probe, { weight: ctx.params.weight, draining }, (us) =>
    busyUsOf(ctx, state.cores, us),
  );
}

export function takeNext(ctx: ServiceContext, state: ServiceState): void {
  const { station } = state;
  while (station.idle.length > 0) {
    const next = nextJob(ctx, state);
    if (next === null) break;
    if (next.message.type === 'probe') {
      freeMemory(ctx);
      answerProbe(ctx, state, next.message as Probe);
    } else if (isLate(ctx, next)) {
      freeMemory(ctx);
      dropLate(ctx, next);
    } else serve(ctx, state, next, assign(station, next, ctx.nowUs));
    ctx.gauge('queueLength', waitingCount(station));
  }
  showBusy(ctx, station);
}

function nextJob({ params }: ServiceContext, state: ServiceState): Job | null {
  const { station } = state;
  const newestFirst = params.discipline === 'lifo';
  if (waitingCount(station) === 0) return null;
  const job = params.sheds
    ? takeOut(station, findNextServed(state, newestFirst))
    : dequeue(station, newestFirst);
  if (job) countWaiting(state, job, -1);
  return job;
}
