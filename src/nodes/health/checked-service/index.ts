/**
 * A service with liveness and readiness endpoints. It serves requests with its workers, and calls its dependencies. A
 * new process needs some time to start.
 */
import { counter, defineNode, histogram, isGood, US_PER_MS } from '../../../kernel/index';
import type { CallEnd, Message, Work } from '../../../kernel/index';
import { forward } from '../../toolkit/routing';
import {
  admit,
  createStation,
  rejectAsFull,
  release,
  spanWaiting,
  takeWaiting,
  type Job,
} from '../../toolkit/station';
import { ownPool, serviceUs } from '../../toolkit/traits/worker-pool';
import { timeout } from '../../toolkit/traits/timeout';
import { CHECKED_SERVICE } from '../kinds';
import { answerHealth, endCheck, isHealthCheck } from './health';
import { checkedServiceParams } from './params';
import { dependenciesOf, type CheckedContext, type CheckedServiceState } from './state';

function createState(ctx: CheckedContext): CheckedServiceState {
  // Processes that exist at the beginning of a run are already started.
  const cold = ctx.nowUs > 0 && ctx.params.startMs > 0;
  if (cold) ctx.work('start', ctx.params.startMs * US_PER_MS);
  return {
    process: cold ? 'starting' : 'running',
    unreadySinceUs: cold ? ctx.nowUs : -1,
    station: createStation(),
    pending: new Map(),
    rounds: new Map(),
    numbered: 0,
    report: null,
  };
}

function onMessage(ctx: CheckedContext, state: CheckedServiceState, message: Message): void {
  // A stuck process does not answer. The request stays there until the process ends.
  if (state.process === 'stuck') {
    ctx.explain?.(
      message.request,
      'stuck',
      `{${ctx.id}} accepts the request, but its process is stuck and will not respond.`,
    );
    return;
  }
  if (state.process === 'starting') {
    ctx.explain?.(message.request, 'rejected', `{${ctx.id}} rejects the request: it is still starting.`);
    ctx.reply(message, 'rejected');
    return;
  }
  if (isHealthCheck(message) && !ctx.params.probesQueue) {
    answerHealth(ctx, state, message);
    return;
  }
  const fits = admit(ctx, state.station, message, ctx.params.queueCapacity, (job, worker) => {
    serve(ctx, job, worker);
  });
  if (!fits) rejectAsFull(ctx, state.station, message);
}

function serve(ctx: CheckedContext, { message }: Job, worker: number): void {
  ctx.work('serve', isHealthCheck(message) ? 0 : serviceUs(ctx), worker);
}

function endStart(ctx: CheckedContext, state: CheckedServiceState): void {
  if (state.process === 'stuck') return;
  state.process = 'running';
  state.unreadySinceUs = -1;
  ctx.log(`${ctx.id} has started`);
}

function endWork(ctx: CheckedContext, state: CheckedServiceState, work: Work): void {
  if (state.process === 'stuck') return;
  const job = release(state.station, Number(work.data), ctx.params.workers);
  if (job === null) return;
  if (isHealthCheck(job.message)) answerHealth(ctx, state, job.message);
  else askOthers(ctx, state, job);
  goOn(ctx, state);
}

/** Gives waiting requests to idle workers. */
function goOn(ctx: CheckedContext, state: CheckedServiceState): void {
  takeWaiting(ctx, state.station, (job, worker) => {
    spanWaiting(ctx, job);
    serve(ctx, job, worker);
  });
}

/** The service's own work is done. It calls all dependencies at the same time, without a worker. */
function askOthers(
  ctx: CheckedContext,
  state: CheckedServiceState,
  { message, arrivedAtUs, startedAtUs }: Job,
): void {
  ctx.span('serving', startedAtUs, message);
  const { hangRatio } = ctx.params;
  if (hangRatio > 0 && ctx.uniform('hangs') < hangRatio) {
    ctx.count('hung');
    ctx.explain?.(message.request, 'hangs', `The request hangs in {${ctx.id}}, which will not respond.`);
    ctx.abandon(message, 'dropped');
    return;
  }
  const asked = dependenciesOf(ctx);
  if (asked.length === 0) {
    ctx.reply(message, 'completed');
    return;
  }
  const number = ++state.numbered;
  state.pending.set(number, { message, arrivedAtUs, left: asked.length, degraded: false });
  const needed = ctx.members(ctx.params.needs);
  for (const { id } of asked) {
    const data = { request: number, needed: needed.includes(id) };
    forward(ctx, id, message, { policies: 'call', serving: message, data });
  }
}

type Asked = { round: number; place: number } | { request: number; needed: boolean };

function onOutcome(ctx: CheckedContext, state: CheckedServiceState, end: CallEnd): void {
  if (state.process === 'stuck') return;
  const asked = end.data as Asked;
  if ('round' in asked) {
    endCheck(ctx, state, asked, end);
    return;
  }
  const pending = state.pending.get(asked.request);
  if (pending === undefined) return;
  pending.left--;
  const failed = !isGood(end.status);
  // Without a needed dependency there is no answer. Without a used one the answer is degraded.
  if (failed && !asked.needed) pending.degraded = true;
  const hopeless = failed && asked.needed;
  if (failed)
    ctx.explain?.(
      pending.message.request,
      hopeless ? 'error' : 'fallback',
      `The call to {${end.to}} has failed. {${ctx.id}} ${hopeless ? 'needs it, and returns an error' : 'can respond without it'}.`,
    );
  if (pending.left > 0 && !hopeless) return;
  state.pending.delete(asked.request);
  ctx.observe('responseTimeMs', (ctx.nowUs - pending.arrivedAtUs) / US_PER_MS);
  ctx.reply(pending.message, hopeless ? 'failed' : pending.degraded ? 'degraded' : 'completed');
}

function onParams(ctx: CheckedContext, state: CheckedServiceState): void {
  if (state.process === 'running') goOn(ctx, state);
}

export const kind = defineNode({
  kind: CHECKED_SERVICE,
  title: 'Service',
  params: checkedServiceParams,
  metrics: {
    responseTimeMs: histogram('ms', 'server latency: time that a request spends in this node', 'less'),
    failedChecks: counter('checks', 'failed health checks of dependencies', 'less'),
    hung: counter('requests', 'requests that never got a response', 'less'),
  },
  traits: [timeout('call', 'callTimeoutMs'), timeout('check', 'checkTimeoutMs'), ownPool],
  state: createState,
  works: { start: endStart, serve: endWork },
  onMessage,
  onProbe: onMessage,
  onOutcome,
  onParams,
  actions: {
    deadlock: {
      title: 'Deadlock',
      help: 'The process hangs: it serves no requests until it is restarted.',
      refuse: ({ process }: CheckedServiceState) =>
        process === 'stuck' ? 'The process hangs already.' : null,
      run: (ctx, state) => {
        state.process = 'stuck';
        state.unreadySinceUs = ctx.nowUs;
        ctx.log(`${ctx.id} hangs`);
        return null;
      },
    },
  },
  scaling: { noun: 'server' },
  unaffectedBy: { skew: 'compares no clocks' },
});
