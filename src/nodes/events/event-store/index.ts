/**
 * An event store. It appends events to streams with an expected version, keeps snapshots beside them, and serves
 * streams and the order of all events. An append takes effect at one moment, the end of its work. All data are on its
 * disk.
 */
import { counter, defineNodeKind, gauge } from '../../../kernel/index';
import type { Asked, Context, Plain, Received, Work } from '../../../kernel/index';
import {
  addSnapshot,
  append,
  readAll,
  readStream,
  storeWithPast,
  type EventStore,
} from '../../../patterns/event-sourcing/index';
import { timeUs } from '../../serving/distribution-params';
import {
  admit,
  createStation,
  release,
  resizeStation,
  stationMetrics,
  takeWaiting,
  type Job,
} from '../../serving/station';
import { EVENT_STORE } from '../kinds';
import { MESSAGE_NAMES } from '../message-names';
import type { AllPart, StoreMessages } from '../messages';
import { eventStoreParams } from './params';
import { face, inspect, picture, type EventStoreState } from './show';

export type { EventStoreState } from './show';

type StoreContext = Context<typeof eventStoreParams, StoreMessages>;

function boot(ctx: StoreContext): EventStoreState {
  const { pastStreams, pastEvents } = ctx.params;
  return start(
    ctx,
    storeWithPast(pastStreams, pastEvents, () => ctx.uniform('past')),
  );
}

function restart(ctx: StoreContext, durable: Plain): EventStoreState {
  return start(ctx, durable as EventStore);
}

function start(ctx: StoreContext, durable: EventStore): EventStoreState {
  ctx.gauge('events', durable.all.length);
  return { station: createStation(ctx.params.workers), durable };
}

function onMessage(ctx: StoreContext, state: EventStoreState, message: Received<StoreMessages>): void {
  if (message.type === 'snapshot') {
    const { stream, snapshot } = message.body;
    addSnapshot(state.durable, stream, snapshot);
    ctx.count('snapshots');
    return;
  }
  if (message.type !== 'append' && message.type !== 'read' && message.type !== 'readAll') {
    if (message.role !== 'note') ctx.reply(message, 'failed');
    return;
  }
  const { station } = state;
  const fits = admit(ctx, station, message, ctx.params.queueCapacity, (job, worker) => {
    serve(ctx, job, worker);
  });
  if (!fits) ctx.reply(message, 'rejected');
}

function serve(ctx: StoreContext, { message }: Job, worker: number): void {
  const { serviceTimeMs, appendTimeMs, serviceShape, serviceCv } = ctx.params;
  const meanMs = message.type === 'append' ? appendTimeMs : serviceTimeMs;
  ctx.work(message.type, ctx.sample('service', timeUs(meanMs, serviceShape, serviceCv)), worker);
}

function onWork(ctx: StoreContext, state: EventStoreState, work: Work): void {
  const { station } = state;
  const job = release(station, Number(work.data), ctx.params.workers);
  if (job === null) return;
  ctx.span('waiting', job.arrivedAtUs, job.message);
  ctx.span('serving', job.startedAtUs, job.message);
  if (job.message.type === 'append') appendEvents(ctx, state, job.message);
  else read(ctx, state, job.message);
  goOn(ctx, state);
}

/** Appends all requested events, or none when the stream has another version than expected. */
function appendEvents(
  ctx: StoreContext,
  state: EventStoreState,
  message: Asked<StoreMessages, 'append'>,
): void {
  const { durable } = state;
  const request = message.body;
  const before = durable.all.length;
  const appended = append(durable, request, ctx.clockUs());
  if (appended.ok) {
    ctx.count('appended', durable.all.length - before);
    ctx.gauge('events', durable.all.length);
    ctx.reply(message, 'completed', appended);
    for (const reader of state.readers?.splice(0) ?? []) answerAll(ctx, state, reader);
    return;
  }
  const { expected, actual, overlooked } = appended;
  ctx.count('conflicts');
  ctx.log(
    `${request.stream}: append refused, expected version ${expected} but found ${actual}${overlooked === '' ? '' : `; ${overlooked} came first`}`,
    { detail: true },
  );
  ctx.reply(message, 'rejected', appended);
}

function read(
  ctx: StoreContext,
  state: EventStoreState,
  message: Asked<StoreMessages, 'read' | 'readAll'>,
): void {
  ctx.count('reads');
  if (message.type === 'read') {
    const part = readStream(state.durable, message.body);
    ctx.reply(message, 'completed', part);
  } else answerAll(ctx, state, message);
}

/** Answers with new events. A reader that waits and has all events gets its answer at the next append. */
function answerAll(
  ctx: StoreContext,
  state: EventStoreState,
  message: Asked<StoreMessages, 'readAll'>,
): void {
  const { durable } = state;
  const { after, max, waits = false } = message.body;
  if (waits && after >= durable.all.length) {
    // A reader that asks again has given up its previous question.
    const others = state.readers?.filter(({ from }) => from !== message.from) ?? [];
    state.readers = [...others, message];
    return;
  }
  const part: AllPart = { events: readAll(durable, after, max), head: durable.all.length };
  ctx.reply(message, 'completed', part);
}

/** Gives waiting requests to idle workers. */
function goOn(ctx: StoreContext, state: EventStoreState): void {
  takeWaiting(ctx, state.station, (job, worker) => {
    serve(ctx, job, worker);
  });
}

function onParams(ctx: StoreContext, state: EventStoreState): void {
  resizeStation(state.station, ctx.params.workers);
  goOn(ctx, state);
}

export const kind = defineNodeKind({
  kind: EVENT_STORE,
  title: 'Event store',
  glyph: 'database',
  params: eventStoreParams,
  metrics: {
    ...stationMetrics,
    events: gauge('events', 'events in the store', 'neither', 'disk'),
    appended: counter('events', 'events appended', 'more'),
    conflicts: counter(
      'appends',
      'appends refused because the stream did not have the expected version',
      'less',
    ),
    reads: counter('reads', 'reads served', 'less'),
    snapshots: counter('snapshots', 'snapshots stored'),
  },
  boot,
  restart,
  onMessage,
  onWork,
  onParams,
  face,
  inspect,
  pictures: [picture],
  steps: {
    messages: MESSAGE_NAMES,
    events: {
      read: '{me} has read a stream',
      readAll: '{me} has read the newest events',
      append: '{me} finishes an append',
    },
  },
});
