/**
 * A queue consumer: tells its queue how many messages it can take, processes each, records its effect in the ledger,
 * and only then responds. A success acknowledges the message (ack), a failure rejects it (nack).
 */
import { counter, defineNode, isAnswered, isGood, murmur3, NO_EVENT, US_PER_MS } from '../../../kernel/index';
import type { Context, Ended, EventHandle, Received, Status, Timer, Work } from '../../../kernel/index';
import {
  admit,
  createStation,
  release,
  resizeStation,
  showLoad,
  stationMetrics,
  takeWaiting,
  waitingCount,
  type Station,
  probeStation,
} from '../../toolkit/station';
import type { DeliveryBody } from '../../toolkit/messages';
import { serviceUs } from '../../toolkit/traits/worker-pool';
import { timeout } from '../../toolkit/traits/timeout';
import { noteJobDone } from '../jobs';
import type { DeliveryRequest, Entry, QueueMessages } from '../messages';
import { consumerParams } from './params';

export type ConsumerContext = Context<typeof consumerParams, QueueMessages>;

export type ConsumerState = {
  station: Station<DeliveryRequest>;
  /** By worker: its work, and its call to the ledger; 0 for none. */
  doing: { work: EventHandle; call: number }[];
  /** False while its process starts again. */
  running: boolean;
  /** It is being removed, so it asks for no more messages. */
  isClosing: boolean;
};

/** Key of the policies of calls to the ledger. */
const LEDGER = 'ledger';
/** The queue believes a report for this many intervals between two reports. */
const BELIEVED_FOR = 1.5;

function onStart(ctx: ConsumerContext, state: ConsumerState): void {
  ask(ctx, state);
  ctx.setTimer('ask', ctx.params.askEveryMs * US_PER_MS);
}

/** Tells the queue how many messages it can take now. */
function ask(ctx: ConsumerContext, { station, isClosing }: ConsumerState): void {
  const { queue, workers, prefetch, askEveryMs } = ctx.params;
  const free = isClosing ? 0 : Math.max(0, workers + prefetch - station.busy - waitingCount(station));
  ctx.send(queue, 'demand', { free, forMs: askEveryMs * BELIEVED_FOR });
}

function close(ctx: ConsumerContext, state: ConsumerState): true {
  state.isClosing = true;
  ask(ctx, state);
  return true;
}

function runAgain(ctx: ConsumerContext, state: ConsumerState): void {
  state.running = true;
  ctx.log(`${ctx.id} has restarted`);
  ask(ctx, state);
}

function askAgain(ctx: ConsumerContext, state: ConsumerState, timer: Timer): void {
  ctx.repeatTimer(timer, ctx.params.askEveryMs * US_PER_MS);
  if (state.running) ask(ctx, state);
}

function onMessage(ctx: ConsumerContext, state: ConsumerState, message: Received<QueueMessages>): void {
  if (message.type !== 'delivery') {
    ctx.reply(message, 'failed');
    return;
  }
  if (!state.running) {
    // Nobody is there who could answer.
    ctx.abandon(message, 'dropped');
    return;
  }
  admit(ctx, state.station, message, Infinity, (_, worker) => {
    serve(ctx, state, worker);
  });
}

function serve(ctx: ConsumerContext, state: ConsumerState, worker: number): void {
  state.doing[worker] = { work: ctx.work('handling', serviceUs(ctx), worker), call: 0 };
}

function handle(ctx: ConsumerContext, state: ConsumerState, work: Work): void {
  const worker = Number(work.data);
  const job = state.station.workers[worker];
  if (job === null) return;
  state.doing[worker].work = NO_EVENT;
  const { params } = ctx;
  const body = job.message.body;
  if (body.poison || isPoison(ctx, body)) {
    ctx.explain?.(
      job.message.request,
      'poison',
      `It is a poison message: {${ctx.id}} ${params.poisonDoes === 'crashes' ? 'crashes' : 'fails'} on it.`,
    );
    if (params.poisonDoes === 'crashes') crash(ctx, state, body);
    else finish(ctx, state, worker, 'failed');
  } else if (params.failureRatio > 0 && ctx.uniform('failures') < params.failureRatio) {
    finish(ctx, state, worker, 'failed');
  } else if (params.ledger === '') finish(ctx, state, worker, 'completed');
  else {
    const marks = params.idempotent && params.marksFirst;
    writeDown(ctx, state, worker, marks ? 'marking' : 'booking', entryOf(ctx, body));
  }
}

/** Has the ledger book an entry, or only mark that it has come. */
function writeDown(
  ctx: ConsumerContext,
  { station, doing }: ConsumerState,
  worker: number,
  type: 'marking' | 'booking',
  entry: Entry,
): void {
  const options = { policies: LEDGER, serving: station.workers[worker]?.message, data: worker };
  doing[worker].call = ctx.call(ctx.params.ledger, type, entry, options);
}

/** A bug fails on the same messages for everybody, whenever they come. */
function isPoison({ params }: ConsumerContext, { id }: DeliveryBody): boolean {
  const { poisonRatio, queue } = params;
  return poisonRatio > 0 && murmur3(`${queue} ${id}`) / 2 ** 32 < poisonRatio;
}

/** One request has one key: the number of the request, or of the message when no request brought it. */
function entryOf({ params }: ConsumerContext, body: DeliveryBody): Entry {
  const { id, group, position, request, message } = body;
  const { queue, idempotent, passesOn } = params;
  const key = request > 0 ? `request ${request}` : `${queue} ${id}`;
  const entry = { key, once: idempotent, queue, group, position };
  return passesOn ? { ...entry, message } : entry;
}

function onOutcome(ctx: ConsumerContext, state: ConsumerState, end: Ended<QueueMessages>): void {
  if (end.status === 'cancelled') return;
  const worker = Number(end.data);
  const job = state.station.workers[worker];
  if (end.type === 'marking' && isAnswered(end) && job !== null) {
    const { repeated } = end.answer;
    const entry = entryOf(ctx, job.message.body);
    if (!repeated) {
      writeDown(ctx, state, worker, 'booking', { ...entry, once: false });
      return;
    }
  }
  finish(ctx, state, worker, isGood(end.status) ? 'completed' : 'failed');
}

/** A worker is done: the queue hears of it, and that there is room. */
function finish(ctx: ConsumerContext, state: ConsumerState, worker: number, status: Status): void {
  const { station } = state;
  const job = release(station, worker, ctx.params.workers);
  if (job === null) return;
  state.doing[worker] = { work: NO_EVENT, call: 0 };
  ctx.span('handling', job.startedAtUs, job.message);
  ctx.count(status === 'completed' ? 'handled' : 'refused');
  if (status === 'completed') noteJobDone(ctx, job.message.from, job.message.body.position);
  ctx.reply(job.message, status);
  goOn(ctx, state);
  ask(ctx, state);
}

/** Idle workers take what has been fetched ahead. */
function goOn(ctx: ConsumerContext, state: ConsumerState): void {
  takeWaiting(ctx, state.station, ({ arrivedAtUs, message }, worker) => {
    ctx.span('waiting', arrivedAtUs, message);
    serve(ctx, state, worker);
  });
}

/** The process ends with all it was doing. Nobody is told; after a while it is started again. */
function crash(ctx: ConsumerContext, state: ConsumerState, { id }: DeliveryBody): void {
  ctx.count('processCrashes');
  ctx.log(`${ctx.id} crashed on message ${id}`);
  const held = [...state.station.workers, ...state.station.queue];
  for (const job of held) if (job !== null) ctx.abandon(job.message, 'dropped');
  for (const { work, call } of state.doing) {
    ctx.cancelWork(work);
    if (call > 0) ctx.cancelCall(call);
  }
  state.station = createStation(ctx.params.workers);
  state.doing = [];
  state.running = false;
  ctx.setTimer('start', ctx.params.startMs * US_PER_MS);
  showLoad(ctx, state.station);
}

function onParams(ctx: ConsumerContext, state: ConsumerState): void {
  resizeStation(state.station, ctx.params.workers);
  goOn(ctx, state);
  if (state.running) ask(ctx, state);
}

export const kind = defineNode({
  kind: 'consumer',
  title: 'Consumer',
  params: consumerParams,
  metrics: {
    ...stationMetrics,
    handled: counter('messages', 'messages processed and acknowledged', 'more'),
    refused: counter('messages', 'messages rejected (nacked)', 'less'),
    processCrashes: counter('crashes', 'times a message crashed its process', 'less'),
  },
  traits: [timeout(LEDGER, 'ledgerTimeoutMs')],
  state: (ctx: ConsumerContext): ConsumerState => ({
    station: createStation(ctx.params.workers),
    doing: [],
    running: true,
    isClosing: false,
  }),
  onStart,
  onMessage,
  onProbe: probeStation,
  timers: { start: runAgain, ask: askAgain },
  works: { handling: handle },
  onOutcome,
  onParams,
  scaling: { noun: 'consumer', release: close },
  unaffectedBy: { skew: 'compares no clocks' },
});
