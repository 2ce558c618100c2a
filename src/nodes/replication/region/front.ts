/** The servers of a region. They work on each request, and then ask the database: for a write, maybe that of another region. */
import { NO_EVENT, US_PER_MS, type Context } from '../../../kernel/index';
import { homeOf, serversFor } from '../../../patterns/regions/index';
import { admit, dequeue, release, resizeStation, takeWaiting } from '../../toolkit/station';
import type { ClientRequest } from '../messages';
import { refuse } from '../replica/serving';
import { othersOf, say } from '../replica/state';
import { hasPrimary } from './params';
import type { RegionContext, RegionState } from './state';
import { takeWrite } from './writing';
import * as database from '../replica/handlers';

/** The names of the work on a request and of the timer that adds servers, and the key of forwarded calls. */
export const SERVING = 'serve';
export const GROWING = 'grow';
export const FORWARD = 'forward';

/** Requests that can wait for each server. */
const QUEUE_PER_SERVER = 2;

/** The database has the usual gauges of a station, so the servers get others. */
function ownerOf(ctx: RegionContext): Pick<Context, 'nowUs' | 'gauge'> {
  return {
    nowUs: ctx.nowUs,
    gauge: (metric, value) => {
      ctx.gauge(metric === 'busyWorkers' ? 'busyServers' : 'waitingForServers', value);
    },
  };
}

function serve(ctx: RegionContext, worker: number): void {
  ctx.work(SERVING, ctx.params.requestMs * US_PER_MS, worker);
}

export function accept(ctx: RegionContext, state: RegionState, message: ClientRequest): void {
  const { front, servers } = state;
  if (servers > 0) ctx.count('load', ((ctx.params.requestMs / 1000) * 100) / servers);
  const fits = admit(ownerOf(ctx), front, message, QUEUE_PER_SERVER * servers, (_job, worker) => {
    serve(ctx, worker);
  });
  if (fits) return;
  ctx.count('overloaded');
  ctx.explain?.(
    message.request,
    'rejected',
    `{${ctx.id}} rejects the request: ${servers > 0 ? 'its servers are busy and its queue is full' : 'it runs no servers'}.`,
  );
  refuse(ctx, state, message);
}

export function finish(ctx: RegionContext, state: RegionState, worker: number): void {
  const job = release(state.front, worker, state.servers);
  goOn(ctx, state);
  if (!job) return;
  const { message, startedAtUs } = job;
  ctx.span('serving', startedAtUs, message);
  const { writesAt, group } = ctx.params;
  const writer = writesAt === 'home' ? homeOf(message.body.key, ctx.places(group)) : state.durable.primary;
  if (message.type === 'write' && writer !== undefined && othersOf(ctx).includes(writer)) {
    const { key, value } = message.body;
    ctx.explain?.(
      message.request,
      'forwarded',
      `{${ctx.id}} forwards the write to {${writer}}, ${writesAt === 'home' ? 'the home region of its key' : 'which has the primary'}.`,
    );
    ctx.call(writer, 'write', { key, value }, { policies: FORWARD, serving: message, data: message });
  } else askDatabase(ctx, state, message);
}

export function askDatabase(ctx: RegionContext, state: RegionState, message: ClientRequest): void {
  if (message.type === 'write' && !hasPrimary(ctx.params)) takeWrite(ctx, state, message);
  else database.onMessage(ctx, state, message);
}

function goOn(ctx: RegionContext, { front }: RegionState): void {
  takeWaiting(ownerOf(ctx), front, (_job, worker) => {
    serve(ctx, worker);
  });
}

function wantedServers({ id, params }: RegionContext, { durable }: RegionState): number {
  return serversFor(params.readiness, durable.primary === id, params.servers);
}

/** The region has all servers that it needs. */
export function resize(ctx: RegionContext, state: RegionState): void {
  state.servers = wantedServers(ctx, state);
  state.growing = NO_EVENT;
  resizeStation(state.front, state.servers);
  ctx.gauge('runningServers', state.servers);
  goOn(ctx, state);
  // Without servers, nobody would ever take the waiting requests.
  if (state.servers === 0)
    for (let job = dequeue(state.front, false); job; job = dequeue(state.front, false))
      refuse(ctx, state, job.message);
  ctx.stateChanged();
}

/** Servers stop at once, and take their time to start. While no leader is known, the size stays. */
export function scale(ctx: RegionContext, state: RegionState): void {
  if (state.durable.primary === '') return;
  const wanted = wantedServers(ctx, state);
  const isGrowing = state.growing !== NO_EVENT;
  if (wanted > state.servers && !isGrowing) {
    state.growing = ctx.setTimer(GROWING, ctx.params.scaleUpMs * US_PER_MS);
    say(ctx, state, 'Starts more servers');
  } else if (wanted < state.servers || (wanted === state.servers && isGrowing)) {
    ctx.cancelTimer(state.growing);
    resize(ctx, state);
  }
}
