/** The admission of a service: it decides which requests are accepted, wait or are refused. */
import type { Message, Probe, Timer } from '../../../kernel/index';
import { letsIn } from '../../../patterns/concurrency-limit/index';
import { timeUs } from '../../toolkit/params/distribution';
import {
  assign,
  enqueue,
  removeWaiting,
  showBusy,
  takeOut,
  waitingCount,
  type Job,
  type Station,
} from '../../toolkit/station';
import { describeRejection, describeShedding } from './explain';
import { countWaiting, findDisplaced } from './priority';
import { answerProbe, dropLate, isLate, serve } from './serving';
import { freeMemory, holdMemory, insideCount, type ServiceState } from './state';
import type { ServiceContext } from './context';
import { answerScrape, recordRequest } from './telemetry';

export function onRequest(ctx: ServiceContext, state: ServiceState, message: Message): void {
  if (answerScrape(ctx, state, message)) return;
  const job: Job = { message, arrivedAtUs: ctx.nowUs, startedAtUs: -1, status: 'completed' };
  // Queues and topics limit themselves how many messages are open, and would only send a refused one again.
  if (message.type === 'news' || message.type === 'delivery') takeIn(ctx, state, job);
  else if (!state.loading.isLoaded) reject(ctx, state, message);
  else if (isLate(ctx, job)) dropLate(ctx, job);
  else if (hasRoom(ctx, state) || makeRoom(ctx, state, message)) takeIn(ctx, state, job);
  else {
    recordRequest(ctx, state, job, -1, 'rejected');
    reject(ctx, state, message);
  }
}

function reject(ctx: ServiceContext, state: ServiceState, message: Message): void {
  ctx.explain?.(message.request, ...describeRejection(ctx, state));
  ctx.reply(message, 'rejected');
}

/** A probe that waits takes a place in the queue, and no time of its worker. */
export function onProbe(ctx: ServiceContext, state: ServiceState, probe: Probe): void {
  if (!ctx.params.probesWait || state.station.idle.length > 0) answerProbe(ctx, state, probe);
  else if (!hasRoom(ctx, state)) ctx.reply(probe, 'rejected');
  else takeIn(ctx, state, { message: probe, arrivedAtUs: ctx.nowUs, startedAtUs: -1, status: 'completed' });
}

function hasRoom({ params }: ServiceContext, state: ServiceState): boolean {
  const { station, limit } = state;
  if (limit !== null && !letsIn(limit, insideCount(state))) return false;
  return canAccept(station, params.queueCapacity);
}

/**
 * Without protection, only a server's workers and its queue limit how many requests it takes.
 * @shown gets a request while {server.busy} of its workers {server.busy === 1 ? 'is' : 'are'} busy
 * @decides idleWorkers > 0
 */
// prettier-ignore
function canAccept(server: Station, queueCapacity: number): boolean {
  // A station is a pool of workers with a queue in front of them.
  // A worker is a thread. It is busy until the response is sent, also
  // while it only waits for a dependency.
  const idleWorkers = server.idle.length;
  if (idleWorkers > 0) return true;
  return canQueue(server, queueCapacity);
}

/**
 * When all workers are busy, requests wait in one queue, whatever they need. When that is full too, they are rejected.
 * @shown gets a request while all its workers ({server.busy}) are busy
 * @value waiting, queueCapacity: {$} request|requests
 * @decides waiting >= queueCapacity
 */
// prettier-ignore
function canQueue(server: Station, queueCapacity: number): boolean {
  // The queue grows while requests arrive faster than workers finish.
  const waiting = waitingCount(server);
  if (waiting >= queueCapacity) return false;
  // It is accepted, but waits behind the others: its latency grows.
  return true;
}

/** Refuses a waiting request of lower priority, if there is one. */
function makeRoom(ctx: ServiceContext, state: ServiceState, newcomer: Message): boolean {
  const { sheds, shedsBlindly, discipline } = ctx.params;
  if (!sheds || shedsBlindly) return false;
  const at = findDisplaced(state, newcomer, discipline === 'lifo');
  const job = at < 0 ? null : takeOut(state.station, at);
  if (job === null) return false;
  leaveQueue(ctx, state, job);
  ctx.count('displaced');
  ctx.explain?.(job.message.request, ...describeShedding(ctx, job.message, newcomer));
  ctx.reply(job.message, 'rejected');
  return true;
}

function takeIn(ctx: ServiceContext, state: ServiceState, job: Job): void {
  holdMemory(ctx);
  const worker = assign(state.station, job, ctx.nowUs);
  if (worker < 0) wait(ctx, state, job);
  else {
    serve(ctx, state, job, worker);
    showBusy(ctx, state.station);
  }
}

function wait(ctx: ServiceContext, state: ServiceState, job: Job): void {
  enqueue(state.station, job);
  countWaiting(state, job, 1);
  ctx.gauge('queueLength', waitingCount(state.station));
  const { patienceMs } = ctx.params;
  if (patienceMs > 0) {
    const patienceUs = ctx.sample('patience', timeUs(patienceMs, 'exponential', 1));
    ctx.setTimer('patience', patienceUs, job.message);
  }
}

/** Ends a request that waited and was never served. */
function leaveQueue(ctx: ServiceContext, state: ServiceState, job: Job): void {
  countWaiting(state, job, -1);
  freeMemory(ctx);
  ctx.span('waiting', job.arrivedAtUs, job.message);
}

/** The time limit of a waiting request is over. */
export function onPatience(ctx: ServiceContext, state: ServiceState, timer: Timer): void {
  const { station } = state;
  const message = timer.data as Message;
  const job = removeWaiting(station, message);
  if (job === null) return;
  leaveQueue(ctx, state, job);
  ctx.gauge('queueLength', waitingCount(station));
  ctx.reply(message, 'dropped');
}

/** The caller of a waiting request has given up. */
export function cancelWaiting(ctx: ServiceContext, state: ServiceState, job: Job): void {
  const { station } = state;
  removeWaiting(station, job.message);
  leaveQueue(ctx, state, job);
  ctx.gauge('queueLength', waitingCount(station));
  ctx.abandon(job.message, 'cancelled');
}
