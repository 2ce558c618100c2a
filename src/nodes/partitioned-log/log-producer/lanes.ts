/** Batches for one topic partition: they are collected, sent, repeated, and given up. */
import { isGood, NO_EVENT, US_PER_MS } from '../../../kernel/index';
import type { Context, Ended, EventHandle, Handlers, Status, Timer } from '../../../kernel/index';
import type { RecordBatch } from '../../../patterns/partitioned-log/index';
import { askForMap, BROKER, leaderOf, noteRefusal, type Finder } from '../log-broker/finding';
import type { LogMessages, ProduceBody } from '../messages';
import { KNOWN_APART, type producerParams, type writerParams } from './params';

export type ProducerContext = Context<typeof producerParams, LogMessages>;

type WriterContext = Context<typeof writerParams, LogMessages>;

/** A node that writes to the log, while one of its handlers runs. Its kind has the counter `sentAgain`. */
export interface Writer {
  ctx: WriterContext;
  finder: Finder;
  lanes: readonly Lane[];
  /** A batch counts as written, or is given up. */
  finish: (records: RecordBatch, status: Status, partition: number) => void;
}

/** A batch that was sent and has no good answer yet. */
export type Sent = {
  records: RecordBatch;
  /** Logical request of its first record. */
  request: number;
  call: number;
  again: EventHandle;
};

export type Lane = {
  partition: number;
  /** The collected records: the key, number and time of each. */
  keys: number[];
  numbers: number[];
  madeAtUs: number[];
  request: number;
  linger: EventHandle;
  /** The collected batch may be sent. */
  due: boolean;
  sent: Sent[];
  /** The sequence of the next batch begins at 0 in each era. An era begins with each start of the producer. */
  era: number;
  sequence: number;
};

export type ProducerState = {
  /**
   * The accounting, which survives a crash: the number of created records, and the numbers of those without an end
   * and of those given up.
   */
  durable: { made: number; open: Set<number>; failed: Set<number> };
  finder: Finder;
  /** The time of the start. It is later than all eras before a crash. */
  era: number;
  /** Exact time of the next record, including the fraction of a microsecond. */
  nextUs: number;
  arrival: EventHandle;
  rate: number;
  lanes: Lane[];
  /** Records that were created before the number of partitions was known. */
  early: { key: number; number: number; madeAtUs: number; request: number }[];
};

export function createLane(partition: number, era: number): Lane {
  return {
    partition,
    keys: [],
    numbers: [],
    madeAtUs: [],
    request: 0,
    linger: NO_EVENT,
    due: false,
    sent: [],
    era,
    sequence: 0,
  };
}

export function addRecord(
  writer: Writer,
  lane: Lane,
  key: number,
  number: number,
  madeAtUs: number,
  request: number,
): void {
  const { ctx } = writer;
  if (lane.keys.length === 0) {
    lane.request = request;
    lane.due = ctx.params.lingerMs === 0;
    if (!lane.due) lane.linger = ctx.setTimer('linger', ctx.params.lingerMs * US_PER_MS, lane.partition);
  }
  lane.keys.push(key);
  lane.numbers.push(number);
  lane.madeAtUs.push(madeAtUs);
  if (lane.keys.length >= ctx.params.batchRecords) lane.due = true;
  if (lane.due) sendDue(writer, lane);
}

/**
 * Tells whether brokers recognise a repeated batch. This needs acknowledgements of all replicas, and few batches in
 * flight [PL19].
 */
function isIdempotent({ params: { idempotent, acks, inFlight } }: WriterContext): boolean {
  return idempotent && acks === 'all' && inFlight <= KNOWN_APART;
}

/** Sends the collected records when they are due and the window has room. Otherwise the batch continues to grow. */
export function sendDue(writer: Writer, lane: Lane): void {
  const { ctx } = writer;
  if (!lane.due || lane.keys.length === 0 || lane.sent.length >= ctx.params.inFlight) return;
  const { keys, numbers, madeAtUs, request, sequence } = lane;
  // A batch without an era is always accepted.
  const era = isIdempotent(ctx) ? lane.era : -1;
  const records: RecordBatch = { $shared: true, producer: ctx.id, era, sequence, keys, numbers, madeAtUs };
  ctx.cancelTimer(lane.linger);
  lane.keys = [];
  lane.numbers = [];
  lane.madeAtUs = [];
  lane.linger = NO_EVENT;
  lane.due = false;
  lane.sequence += keys.length;
  if (ctx.params.acks === 'none') {
    sendAndForget(writer, lane.partition, records);
    return;
  }
  const sent: Sent = { records, request, call: 0, again: NO_EVENT };
  lane.sent.push(sent);
  send(writer, lane, sent);
}

/** Without answers the producer does not learn of a new leader. So it asks for the map from time to time. */
function sendAndForget(writer: Writer, partition: number, records: RecordBatch): void {
  const { ctx, finder } = writer;
  const to = leaderOf(finder, partition);
  const body: ProduceBody = { partition, acks: 'none', records };
  if (to !== '') ctx.send(to, 'produce', body);
  writer.finish(records, 'completed', partition);
  if (ctx.nowUs - finder.askedAtUs >= ctx.params.requestTimeoutMs * US_PER_MS)
    askForMap(ctx, finder, ctx.params.brokers);
}

function send(writer: Writer, lane: Lane, sent: Sent): void {
  const { ctx } = writer;
  const { acks } = ctx.params;
  const to = leaderOf(writer.finder, lane.partition);
  if (to === '') {
    askForMap(ctx, writer.finder, ctx.params.brokers);
    tryLater(ctx, lane, sent);
    return;
  }
  const { records } = sent;
  const body: ProduceBody = { partition: lane.partition, acks: acks === 'none' ? 'leader' : acks, records };
  const data = { lane: lane.partition, first: sent.records.numbers[0] };
  sent.call = ctx.call(to, 'produce', body, {
    policies: BROKER,
    request: sent.request,
    data,
  });
}

function tryLater(ctx: WriterContext, lane: Lane, sent: Sent): void {
  const data = { lane: lane.partition, first: sent.records.numbers[0] };
  sent.again = ctx.setTimer('again', ctx.params.retryMs * US_PER_MS, data);
}

/** Handles the timers of a writer: those of its lanes, and that of its search for the leaders. */
export function writerTimers<C, S>(writerOf: (ctx: C, state: S) => Writer): Handlers<C, S, Timer> {
  return {
    linger: (ctx, state, { data }) => {
      const writer = writerOf(ctx, state);
      const lane = writer.lanes[Number(data)];
      lane.linger = NO_EVENT;
      lane.due = true;
      sendDue(writer, lane);
    },
    again: (ctx, state, { data }) => {
      const writer = writerOf(ctx, state);
      const { lane, first } = data as { lane: number; first: number };
      sendAgain(writer, writer.lanes[lane], first);
    },
  };
}

function sendAgain(writer: Writer, lane: Lane, first: number): void {
  const { ctx } = writer;
  const sent = lane.sent.find(({ records }) => records.numbers[0] === first);
  if (!sent) return;
  sent.again = NO_EVENT;
  if (ctx.nowUs - sent.records.madeAtUs[0] >= ctx.params.deliveryTimeoutMs * US_PER_MS)
    giveUp(writer, lane, sent);
  else {
    ctx.count('sentAgain');
    send(writer, lane, sent);
  }
}

/** A batch that was given up may have been written anyway. So later batches keep their numbers [PL8]. */
function giveUp(writer: Writer, lane: Lane, sent: Sent): void {
  lane.sent = lane.sent.filter((one) => one !== sent);
  writer.finish(sent.records, 'timedOut', lane.partition);
  sendDue(writer, lane);
}

export function noteAnswer(writer: Writer, end: Ended<LogMessages, 'produce'>): void {
  const { ctx, lanes } = writer;
  const { lane: place, first } = end.data as { lane: number; first: number };
  const lane = lanes[place];
  const sent = lane.sent.find(({ records }) => records.numbers[0] === first);
  if (!sent) return;
  sent.call = 0;
  if (isGood(end.status)) {
    lane.sent = lane.sent.filter((one) => one !== sent);
    writer.finish(sent.records, 'completed', place);
    sendDue(writer, lane);
    return;
  }
  const refusal = noteRefusal(writer.finder, end);
  if (refusal === null) askForMap(ctx, writer.finder, ctx.params.brokers);
  // No earlier batch is in flight. So the batch that the leader waits for was given up or is lost.
  if (refusal?.why === 'gap' && lane.sent[0] === sent) sent.records = { ...sent.records, goesOn: true };
  tryLater(ctx, lane, sent);
}
