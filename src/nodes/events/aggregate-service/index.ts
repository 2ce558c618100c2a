/**
 * An event-sourced account service. It validates a command against the account in memory, appends the events with the
 * expected version, and only then applies them. On a version conflict it reads the missing events and tries again. A
 * crash clears the memory; accounts are then replayed from the event store.
 */
import { defineNode, isAnswered, isGood, US_PER_MS } from '../../../kernel/index';
import type { Ended, Received, Status, Work } from '../../../kernel/index';
import {
  ANY_VERSION,
  apply,
  copyAccount,
  decide,
  rehydrate,
  replay,
  snapshotDue,
  type Account,
  type Append,
  type Appended,
  type DomainEvent,
  type StreamPart,
} from '../../../patterns/event-sourcing/index';
import { timeout } from '../../toolkit/traits/timeout';
import type { CommandAnswer, CommandBody, EventMessages, PastAnswer, SnapshotNote } from '../messages';
import { AGGREGATE_SERVICE } from '../kinds';
import { aggregateServiceMetrics } from './metrics';
import { aggregateServiceParams } from './params';
import {
  createState,
  markLatest,
  type AggregateServiceState,
  type Live,
  type ServiceContext,
  type Task,
} from './state';
import { askStore, beginRead, continueRead, STORE, type Step } from './store-calls';

export type { AggregateServiceState } from './state';

type Deciding = { readonly stream: string; readonly part: StreamPart | null };
type LookingBack = { readonly question: number; readonly part: StreamPart };

function onMessage(
  ctx: ServiceContext,
  state: AggregateServiceState,
  message: Received<EventMessages>,
): void {
  if (message.type === 'command') takeCommand(ctx, state, message);
  else if (message.type === 'past') {
    const question = ++state.asked;
    state.questions.set(question, message);
    const body = { ...message.body, after: 0, snapshot: true };
    beginRead(ctx, body, message, { step: 'past', question });
  } else if (message.role !== 'note') ctx.reply(message, 'failed');
}

/** Commands on one account are processed one after the other. */
function takeCommand(ctx: ServiceContext, state: AggregateServiceState, message: Task['message']): void {
  const { stream } = message.body;
  const task: Task = { message, attempts: 0 };
  const lane = state.lanes.get(stream);
  if (lane === undefined) {
    state.lanes.set(stream, [task]);
    begin(ctx, state, stream);
  } else if (state.waiting >= ctx.params.queueCapacity) ctx.reply(message, 'rejected');
  else {
    lane.push(task);
    ctx.gauge('waiting', ++state.waiting);
  }
}

/** The current command of an account. */
function taskOf(state: AggregateServiceState, stream: string): Task {
  const task = state.lanes.get(stream)?.at(0);
  if (task === undefined) throw new Error(`No command on ${stream} has its turn.`);
  return task;
}

function begin(ctx: ServiceContext, state: AggregateServiceState, stream: string): void {
  const live = state.live.get(stream);
  if (live && live.isBehind !== true) think(ctx, stream, null);
  else load(ctx, state, stream);
}

/** Reads the account, or only the missing events when it is in memory. */
function load(ctx: ServiceContext, state: AggregateServiceState, stream: string): void {
  const live = state.live.get(stream);
  const body = { stream, after: live?.account.version ?? 0, snapshot: live === undefined };
  beginRead(ctx, body, taskOf(state, stream).message, { step: 'load', stream });
}

/** Replays the events that were read, and decides. Both are one piece of work. */
function think(ctx: ServiceContext, stream: string, part: StreamPart | null): void {
  const { decideTimeMs, replayTimeMs } = ctx.params;
  const takesMs = decideTimeMs + (part?.events.length ?? 0) * replayTimeMs;
  const data: Deciding = { stream, part };
  ctx.work('deciding', takesMs * US_PER_MS, data);
}

function replayAndDecide(ctx: ServiceContext, state: AggregateServiceState, work: Work): void {
  const { stream, part } = work.data as Deciding;
  const live = part === null ? state.live.get(stream) : takeIn(ctx, state, stream, part);
  if (live !== undefined) decideNow(ctx, state, stream, live);
}

/** Applies the events that were read to the account in memory. There may be none. */
function takeIn(ctx: ServiceContext, state: AggregateServiceState, stream: string, part: StreamPart): Live {
  let live = state.live.get(stream);
  if (live === undefined) {
    live = {
      account: rehydrate(part.snapshot, part.events, ctx.params),
      snapshotVersion: part.snapshotVersion,
    };
    state.live.set(stream, live);
    ctx.count('loads');
    if (part.snapshot && part.snapshot.state.version > part.snapshot.version) ctx.count('wrongLoads');
    ctx.observe('eventsReplayed', part.events.length);
  } else {
    replay(live.account, part.events, ctx.params);
    live.snapshotVersion = part.snapshotVersion;
    live.isBehind = false;
  }
  markLatest(state, stream, live.account);
  takeSnapshot(ctx, stream, live);
  return live;
}

/**
 * Decides on the current command. A refused command writes nothing, and neither does one that was accepted before.
 */
function decideNow(
  ctx: ServiceContext,
  state: AggregateServiceState,
  stream: string,
  { account }: Live,
): void {
  const { message } = taskOf(state, stream);
  const command = message.body;
  const decision = decide(account, command);
  if (!decision.accepted) {
    ctx.count('refused');
    finish(ctx, state, stream, 'completed', answerFrom(command, account, decision.reason));
  } else if (decision.events.length === 0) {
    finish(ctx, state, stream, 'completed', answerFrom(command, account, ''));
  } else {
    const { version } = account;
    const { events } = decision;
    const expected = ctx.params.noExpectedVersion ? ANY_VERSION : version;
    const body: Append = { stream, expected, events, command: command.id, basedOn: version };
    askStore(ctx, 'append', body, message, { step: 'append', stream, events });
  }
}

function answerFrom(
  { id: command, stream }: CommandBody,
  { version, balanceCents }: Account,
  reason: CommandAnswer['reason'],
): CommandAnswer {
  return { command, stream, accepted: reason === '', reason, version, balanceCents };
}

function onOutcome(ctx: ServiceContext, state: AggregateServiceState, end: Ended<EventMessages>): void {
  if (end.status === 'cancelled') return;
  const step = end.data as Step;
  if (end.type === 'append' && step.step === 'append') afterAppend(ctx, state, step.stream, step.events, end);
  if (end.type !== 'read' || step.step === 'append') return;
  const serving =
    step.step === 'past' ? state.questions.get(step.question) : taskOf(state, step.stream).message;
  const read = serving && continueRead(ctx, end, serving, step);
  if (!read) return;
  if (step.step === 'past') lookBack(ctx, state, step.question, read);
  else if (isAnswered(read)) {
    const tookMs = (ctx.nowUs - read.startedAtUs) / US_PER_MS;
    const part = read.answer;
    if (!state.live.has(step.stream))
      ctx.observe('loadTimeMs', tookMs + part.events.length * ctx.params.replayTimeMs);
    think(ctx, step.stream, part);
  } else finish(ctx, state, step.stream, 'failed', null);
}

/**
 * The store has answered an append, or has not. Without an answer the append may have happened, so the service reads
 * the stream.
 */
function afterAppend(
  ctx: ServiceContext,
  state: AggregateServiceState,
  stream: string,
  events: readonly DomainEvent[],
  end: Ended<EventMessages, 'append'>,
): void {
  const appended = end.answer;
  const live = state.live.get(stream);
  const task = taskOf(state, stream);
  if (live !== undefined && isGood(end.status) && appended?.ok === true) {
    const command = task.message.body;
    keepUp(ctx, state, live, command, events, appended);
    finish(ctx, state, stream, 'completed', answerFrom(command, live.account, ''));
    return;
  }
  if (appended?.ok === false) ctx.count('conflicts');
  // Without a second attempt nothing would read the missing events, and every later command would conflict.
  if (live && ctx.params.maxAttempts === 1) live.isBehind = true;
  if (++task.attempts < ctx.params.maxAttempts) load(ctx, state, stream);
  else finish(ctx, state, stream, appended?.ok === false ? 'rejected' : 'failed', null);
}

/** Applies the stored events to the account in memory. */
function keepUp(
  ctx: ServiceContext,
  state: AggregateServiceState,
  live: Live,
  { id, kind: what, stream }: CommandBody,
  events: readonly DomainEvent[],
  appended: Appended & { ok: true },
): void {
  const { account } = live;
  for (const event of events) apply(account, event, id);
  account.version = appended.version;
  if (ctx.params.changesWithoutEvent && what === 'withdraw') account.balanceCents -= FEE_CENTS;
  live.snapshotVersion = appended.snapshotVersion;
  ctx.count('accepted');
  markLatest(state, stream, account);
  takeSnapshot(ctx, stream, live);
}

const FEE_CENTS = 100;

function takeSnapshot(ctx: ServiceContext, stream: string, live: Live): void {
  const { snapshotEvery, snapshotsWithoutVersion } = ctx.params;
  const { account } = live;
  if (!snapshotDue(account.version, live.snapshotVersion, snapshotEvery)) return;
  live.snapshotVersion = account.version;
  const version = snapshotsWithoutVersion ? 0 : account.version;
  const note: SnapshotNote = {
    stream,
    snapshot: { $shared: true, version, state: copyAccount(account) },
  };
  ctx.count('snapshotsTaken');
  ctx.send(ctx.params.store, 'snapshot', note);
}

/** Answers a command and starts the next one on its account. */
function finish(
  ctx: ServiceContext,
  state: AggregateServiceState,
  stream: string,
  status: Status,
  answer: CommandAnswer | null,
): void {
  const lane = state.lanes.get(stream);
  const task = lane?.shift();
  if (lane === undefined || task === undefined) return;
  ctx.reply(task.message, status, answer);
  if (!ctx.params.keepsInMemory) state.live.delete(stream);
  if (lane.length === 0) {
    state.lanes.delete(stream);
    return;
  }
  ctx.gauge('waiting', --state.waiting);
  begin(ctx, state, stream);
}

/** The old events for a question have arrived. They are replayed separately from the account in memory. */
function lookBack(
  ctx: ServiceContext,
  state: AggregateServiceState,
  question: number,
  end: Ended<EventMessages, 'read'>,
): void {
  const message = state.questions.get(question);
  if (message === undefined) return;
  if (!isAnswered(end)) {
    state.questions.delete(question);
    ctx.reply(message, 'failed');
    return;
  }
  const data: LookingBack = { question, part: end.answer };
  ctx.work('looking back', data.part.events.length * ctx.params.replayTimeMs * US_PER_MS, data);
}

function answerPast(ctx: ServiceContext, state: AggregateServiceState, work: Work): void {
  const { question, part } = work.data as LookingBack;
  const message = state.questions.get(question);
  if (message === undefined) return;
  state.questions.delete(question);
  const { version, balanceCents } = rehydrate(part.snapshot, part.events, ctx.params);
  const { stream } = message.body;
  const answer: PastAnswer = { stream, version, balanceCents };
  ctx.count('pastAnswered');
  ctx.observe('eventsReplayed', part.events.length);
  ctx.reply(message, 'completed', answer);
}

export const kind = defineNode({
  kind: AGGREGATE_SERVICE,
  title: 'Aggregate service',
  params: aggregateServiceParams,
  metrics: aggregateServiceMetrics,
  traits: [timeout(STORE, 'storeTimeoutMs')],
  state: createState,
  expects: {
    received: { command: 'stream' },
    answers: { read: 'events', append: 'ok' },
    refusals: { append: 'ok' },
  },
  onMessage,
  works: { 'looking back': answerPast, deciding: replayAndDecide },
  onOutcome,
  noteMeaning: () => 'news',
  unaffectedBy: { skew: 'uses the clock of the store' },
});
