/**
 * A database with a transactional outbox: commits a change and its event in one transaction. Relays either poll the
 * table, which costs query time, or tail the log, which notifies them. Only committed data survive a crash.
 */
import { counter, defineNode, gauge, NO_EVENT, US_PER_MS, withHarm } from '../../../kernel/index';
import type { Asked, Context, Received, Work } from '../../../kernel/index';
import {
  commit,
  createOutboxStore,
  numberEvent,
  readLog,
  readTable,
  retainedLog,
  tickOff,
} from '../../../patterns/outbox/index';
import { timeUs } from '../../toolkit/params/distribution';
import {
  admit,
  createStation,
  rejectAsFull,
  release,
  resizeStation,
  spanWaiting,
  stationMetrics,
  takeWaiting,
} from '../../toolkit/station';
import type { Job } from '../../toolkit/station';
import { commitTimes } from '../commit-times';
import { OUTBOX_DATABASE } from '../kinds';
import type { OutboxMessages } from '../messages';
import { outboxDatabaseParams } from './params';
import type { OutboxDatabaseState, Query, Following } from './state';

export type DatabaseContext = Context<typeof outboxDatabaseParams, OutboxMessages>;

function showOutbox(ctx: DatabaseContext, { durable }: OutboxDatabaseState): void {
  const { size } = durable.outbox;
  ctx.gauge('outbox', size);
  ctx.gauge('retained', durable.isTailed ? retainedLog(durable, ctx.params.rowsPerChange) : size);
}

function onMessage(
  ctx: DatabaseContext,
  state: OutboxDatabaseState,
  message: Received<OutboxMessages>,
): void {
  if (message.role === 'note') return;
  if (message.type === 'followLog' || message.type === 'confirmLog') {
    follow(ctx, state, message);
    return;
  }
  if (message.type !== 'commit' && message.type !== 'readTable' && message.type !== 'tickOff') {
    ctx.reply(message, 'failed');
    return;
  }
  const fits = admit(ctx, state.station, message, ctx.params.queueCapacity, (job, worker) => {
    serve(ctx, state, job, worker);
  });
  if (!fits) rejectAsFull(ctx, state.station, message);
}

/** The log exists anyway. So following it, or reporting a position, needs no query. */
function follow(
  ctx: DatabaseContext,
  state: OutboxDatabaseState,
  message: Following | Asked<OutboxMessages, 'confirmLog'>,
): void {
  const { durable } = state;
  durable.isTailed = true;
  if (message.type === 'confirmLog') {
    state.tickedOff = { $shared: true, keys: tickOff(durable, message.body) };
    showOutbox(ctx, state);
    ctx.reply(message, 'completed');
    return;
  }
  const { after, max, forMs } = message.body;
  const rows = readLog(durable, after, max);
  if (rows.length > 0) {
    ctx.reply(message, 'completed', rows);
    return;
  }
  state.followers.push(message);
  ctx.cancelTimer(state.patience);
  state.patience = ctx.setTimer('nothing new', forMs * US_PER_MS);
}

/** A transaction writes its event at its beginning, and commits at its end. */
function serve(
  ctx: DatabaseContext,
  { durable }: OutboxDatabaseState,
  job: Job<Query>,
  worker: number,
): void {
  const { message } = job;
  spanWaiting(ctx, job);
  const { serviceTimeMs, queryTimeMs, serviceShape, serviceCv } = ctx.params;
  const isQuery = message.type !== 'commit';
  const takesUs = ctx.sample(
    isQuery ? 'query' : 'service',
    timeUs(isQuery ? queryTimeMs : serviceTimeMs, serviceShape, serviceCv),
  );
  ctx.work(message.type, takesUs, { worker, number: isQuery ? 0 : numberEvent(durable) });
}

function answer(ctx: DatabaseContext, state: OutboxDatabaseState, work: Work): void {
  const { worker, number } = work.data as { worker: number; number: number };
  const { station, durable } = state;
  const job = release(station, worker, ctx.params.workers);
  if (job === null) return;
  const { message } = job;
  ctx.span('serving', job.startedAtUs, message);
  if (message.type === 'commit') end(ctx, state, message, number);
  else {
    ctx.count('queries');
    durable.isTailed = false;
    if (message.type === 'tickOff') {
      state.tickedOff = { $shared: true, keys: tickOff(durable, message.body) };
      ctx.reply(message, 'completed');
    } else ctx.reply(message, 'completed', readTable(durable, message.body.max));
  }
  showOutbox(ctx, state);
  takeWaiting(ctx, station, (next, free) => {
    serve(ctx, state, next, free);
  });
}

/** The end of a transaction: everything in it is committed, or nothing. */
function end(
  ctx: DatabaseContext,
  state: OutboxDatabaseState,
  message: Asked<OutboxMessages, 'commit'>,
  number: number,
): void {
  const { rollbackRatio } = ctx.params;
  const change = message.body;
  const rollsBack = rollbackRatio > 0 && ctx.uniform('rollbacks') < rollbackRatio;
  if (rollsBack || !commit(state.durable, change, number, ctx.nowUs)) {
    ctx.count('rolledBack');
    ctx.explain?.(message.request, 'rejected', `{${ctx.id}} rolls the transaction back: nothing is stored.`);
    ctx.reply(message, 'rejected');
    return;
  }
  ctx.count('committed');
  const hasEvent = change.event !== undefined;
  ctx.explain?.(
    message.request,
    'committed',
    `{${ctx.id}} commits the order${hasEvent ? ' and its outbox event in one transaction' : '. Its event is not part of the transaction'}.`,
  );
  state.latest = { $shared: true, key: change.key, hasEvent };
  ctx.reply(message, 'completed');
  if (hasEvent) tellFollowers(ctx, state);
  else commitTimes(ctx).set(change.key, ctx.nowUs);
}

/** Answers the relays that follow the log: with new events, or with none after their time limit. */
function tellFollowers(ctx: DatabaseContext, state: OutboxDatabaseState): void {
  const { followers, durable } = state;
  state.followers = [];
  ctx.cancelTimer(state.patience);
  for (const message of followers) {
    const { after, max } = message.body;
    ctx.reply(message, 'completed', readLog(durable, after, max));
  }
}

function onParams(ctx: DatabaseContext, state: OutboxDatabaseState): void {
  resizeStation(state.station, ctx.params.workers);
  showOutbox(ctx, state);
  takeWaiting(ctx, state.station, (job, worker) => {
    serve(ctx, state, job, worker);
  });
}

export const kind = defineNode({
  kind: OUTBOX_DATABASE,
  title: 'Database',
  params: outboxDatabaseParams,
  metrics: {
    ...stationMetrics,
    committed: counter('changes', 'transactions committed', 'more'),
    rolledBack: counter('changes', 'transactions rolled back', 'less'),
    outbox: withHarm(gauge('events', 'events in the outbox', 'less', 'disk'), {
      to: 'data',
      one: 'event is pending',
      many: 'events are pending',
      isBacklog: true,
    }),
    retained: gauge(
      'records',
      'outbox rows, or log records for a relay that tails the log, that are kept until their events are published',
      'less',
      'disk',
    ),
    queries: counter(
      'queries',
      'queries of the outbox table, to find events or to mark them as published',
      'less',
    ),
  },
  disk: () => ({ ...createOutboxStore(), isTailed: false }),
  state: (ctx: DatabaseContext, durable): OutboxDatabaseState => ({
    station: createStation(ctx.params.workers),
    followers: [],
    patience: NO_EVENT,
    latest: null,
    tickedOff: null,
    durable,
  }),
  onStart: showOutbox,
  onMessage,
  works: { commit: answer, readTable: answer, tickOff: answer },
  timers: { 'nothing new': tellFollowers },
  onParams,
  unaffectedBy: { skew: 'compares no clocks' },
});
