/**
 * A broker as the leader of a topic partition: it accepts records, serves them, and knows which replicas have them.
 */
import { US_PER_MS } from '../../../kernel/index';
import {
  admits,
  appendRecords,
  endOfEpoch,
  highWatermark,
  readLog,
} from '../../../patterns/partitioned-log/index';
import type { FetchAnswer, FetchRequest, ProduceMessage } from '../messages';
import { countedIn, noteFollower } from './in-sync';
import { sayAlive } from './reporting';
import { isSameEpoch, leads, partitionOf, refuse, type BrokerContext, type BrokerState } from './state';

export function receiveRecords(ctx: BrokerContext, state: BrokerState, message: ProduceMessage): void {
  const { partition, acks } = message.body;
  if (!leads(ctx, state, partition)) refuse(ctx, state, message, 'notLeader');
  else if (acks === 'all' && tooFew(ctx, state, partition)) refuseTooFew(ctx, state, message);
  else ctx.work('storing', ctx.params.storeTimeMs * US_PER_MS, message);
}

function tooFew(ctx: BrokerContext, state: BrokerState, place: number): boolean {
  return (partitionOf(state, place)?.inSync.length ?? 0) < ctx.params.minInSync;
}

function refuseTooFew(ctx: BrokerContext, state: BrokerState, message: ProduceMessage): void {
  ctx.count('refusedTooFew');
  refuse(ctx, state, message, 'tooFewInSync');
}

/** A batch is written. A producer that only waits for the leader gets its answer. */
export function storeRecords(ctx: BrokerContext, state: BrokerState, message: ProduceMessage): void {
  const { partition: place, acks, records } = message.body;
  const partition = partitionOf(state, place);
  if (partition?.leader !== ctx.id) {
    refuse(ctx, state, message, 'notLeader');
    return;
  }
  const { logs, acknowledged } = state.durable;
  const log = logs[place];
  const admission = admits(log, records);
  if (admission === 'gap') {
    refuse(ctx, state, message, 'gap');
    return;
  }
  if (admission === 'repeated') ctx.count('repeatsKeptOut', records.keys.length);
  else {
    appendRecords(log, records, partition.epoch, ctx.clockUs(), ctx.params.segmentRecords);
    ctx.count('written', records.keys.length);
  }
  if (acks === 'all') state.replicas[place].unanswered.push({ upTo: log.end, message });
  else if (message.role !== 'note') {
    acknowledged[place] = log.end;
    ctx.reply(message, 'completed');
  }
  handOut(ctx, state, place);
}

/** Computes the high watermark, and answers the requests that depend on it. */
export function handOut(ctx: BrokerContext, state: BrokerState, place: number): void {
  const partition = partitionOf(state, place);
  if (partition?.leader !== ctx.id) return;
  const { durable, replicas } = state;
  const replica = replicas[place];
  const { end } = durable.logs[place];
  const mark = highWatermark(countedIn(state, place, partition), (id) =>
    id === ctx.id ? end : (replica.followers.get(id)?.end ?? 0),
  );
  if (mark > durable.marks[place]) durable.marks[place] = mark;
  answerProducers(ctx, state, place);
  if (replica.held.length === 0) return;
  const held = replica.held;
  replica.held = [];
  for (const one of held) {
    const { from, copies } = one.message.body;
    if (from < (copies ? end : durable.marks[place])) answerFetch(ctx, state, one.message);
    else replica.held.push(one);
  }
}

function answerProducers(ctx: BrokerContext, state: BrokerState, place: number): void {
  const { unanswered } = state.replicas[place];
  const { marks, acknowledged } = state.durable;
  while (unanswered.length > 0 && unanswered[0].upTo <= marks[place]) {
    const { upTo, message } = unanswered[0];
    unanswered.shift();
    if (tooFew(ctx, state, place)) refuseTooFew(ctx, state, message);
    else {
      acknowledged[place] = Math.max(acknowledged[place], upTo);
      ctx.reply(message, 'completed');
    }
  }
}

/**
 * A follower or a consumer asks for the records from an offset on. @param isSure whether the controller has confirmed
 * this broker as leader since the request arrived
 */
export function receiveFetch(
  ctx: BrokerContext,
  state: BrokerState,
  message: FetchRequest,
  isSure = false,
): void {
  const { partition: place, from, copies, lastEpoch, epoch } = message.body;
  // The two brokers know different epochs, so one of them has not heard of the current leader yet [PL28].
  const isOther = copies && !isSameEpoch(epoch ?? lastEpoch, partitionOf(state, place)?.epoch ?? 0);
  if (isOther || !leads(ctx, state, place)) {
    refuse(ctx, state, message, 'notLeader');
    return;
  }
  const { logs, marks } = state.durable;
  const { start, end } = logs[place];
  const replica = state.replicas[place];
  // A new request of the same node replaces its previous one.
  replica.held = replica.held.filter((one) => one.message.from !== message.from);
  if (lastEpoch >= 0) {
    const cut = endOfEpoch(logs[place], lastEpoch);
    if (from > cut.end || (cut.epoch >= 0 && cut.epoch !== lastEpoch)) {
      answerFetch(ctx, state, message, cut);
      return;
    }
  }
  if (copies) {
    noteFollower(ctx, state, place, message.from, from);
    handOut(ctx, state, place);
  }
  // Consumers have read records that this log does not have. So there may be another leader [PL18].
  if (from > end && !copies && !isSure) sayAlive(ctx, state, message);
  else if (from < start || from > end) refuse(ctx, state, message, 'outOfRange');
  else if (from < (copies ? end : marks[place])) answerFetch(ctx, state, message);
  else replica.held.push({ sinceUs: ctx.clockUs(), message });
}

export function answerFetch(
  ctx: BrokerContext,
  { durable }: BrokerState,
  message: FetchRequest,
  parts: FetchAnswer['parts'] = null,
): void {
  const { partition, from, records, copies } = message.body;
  const log = durable.logs[partition];
  const mark = durable.marks[partition];
  const batches = parts === null ? readLog(log, from, copies ? log.end : mark, records) : [];
  const answer: FetchAnswer = { batches, mark, end: log.end, parts };
  ctx.reply(message, 'completed', answer);
}
