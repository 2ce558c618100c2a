/**
 * An event store: appends events to streams with an expected version, keeps snapshots, and serves single streams and
 * the global order of events. An append takes effect atomically, at the end of its service time. All data are on disk.
 */
import { counter, defineNode, failRequests, gauge } from '../../../kernel/index';
import type { Asked, Context, Received } from '../../../kernel/index';
import {
  addPastSnapshots,
  addSnapshot,
  append,
  readAll,
  readStream,
  storeWithPast,
} from '../../../patterns/event-sourcing/index';
import { createStation } from '../../toolkit/station';
import { serviceUs, workerPool } from '../../toolkit/traits/worker-pool';
import { EVENT_STORE } from '../kinds';
import type { AllPart, StoreMessages } from '../messages';
import { eventStoreParams } from './params';
import type { EventStoreState } from './show';

export type { EventStoreState } from './show';

type StoreContext = Context<typeof eventStoreParams, StoreMessages>;

function onStart(ctx: StoreContext, state: EventStoreState): void {
  ctx.gauge('events', state.durable.all.length);
}

function onMessage(ctx: StoreContext, state: EventStoreState, message: Received<StoreMessages>): void {
  if (message.type === 'snapshot') {
    const { stream, snapshot } = message.body;
    addSnapshot(state.durable, stream, snapshot);
    ctx.count('snapshots');
  } else failRequests(ctx, state, message);
}

const REQUESTS = ['append', 'read', 'readAll'] as const;

const pool = workerPool(REQUESTS, answer, {
  work: REQUESTS,
  durationUs: (ctx, { type }) =>
    serviceUs(ctx, type === 'append' ? ctx.params.appendTimeMs : ctx.params.serviceTimeMs),
});

function answer(
  ctx: StoreContext,
  state: EventStoreState,
  message: Asked<StoreMessages, (typeof REQUESTS)[number]>,
): void {
  if (message.type === 'append') appendEvents(ctx, state, message);
  else read(ctx, state, message);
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
    `${request.stream}: append rejected, expected version ${expected} but found ${actual}${overlooked === '' ? '' : `; ${overlooked} came first`}`,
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

export const kind = defineNode({
  kind: EVENT_STORE,
  title: 'Event store',
  params: eventStoreParams,
  metrics: {
    events: gauge('events', 'events in the store', 'neither', 'disk'),
    appended: counter('events', 'events appended', 'more'),
    conflicts: counter(
      'appends',
      'appends rejected because the stream did not have the expected version',
      'less',
    ),
    reads: counter('reads', 'reads served', 'less'),
    snapshots: counter('snapshots', 'snapshots stored'),
  },
  // It answers probes without telling its load.
  traits: [{ ...pool, onProbe: undefined }],
  disk: (ctx: StoreContext) => {
    const store = storeWithPast(ctx.params.pastStreams, ctx.params.pastEvents, () => ctx.uniform('past'));
    addPastSnapshots(store, ctx.params.pastSnapshotEvery);
    return store;
  },
  state: (_ctx: StoreContext, durable): EventStoreState => ({ station: createStation(), durable }),
  onStart,
  onMessage,
});
