/** The place of each record that a producer has created. Records are found by their numbers. */
import { forEachPending, type SeenWorld, type Sent, type Work } from '../../../../kernel/index';
import {
  arrivedCount,
  offsetOf,
  type RecordBatch,
  type Segment,
  type StoredBatch,
} from '../../../../patterns/partitioned-log/index';
import type { LogMessages } from '../../messages';
import type { ProducerState } from '../../log-producer/index';
import { consumerOf, groupOf, producerOf, resultsOf, truthsOf } from './partitioned-log';

export interface Fates {
  made: number;
  /**
   * The numbers of records by their fate, in this order: took effect; in the log and not processed yet; at a producer
   * or in flight; given up with an error; lost.
   */
  delivered: number;
  waiting: number;
  inFlight: number;
  givenUp: number;
  lost: number;
}

export function fatesOf(world: SeenWorld): Fates {
  const fates: Fates = { made: 0, delivered: 0, waiting: 0, inFlight: 0, givenUp: 0, lost: 0 };
  const results = resultsOf(world);
  let ahead: Marks | null = null;
  let sent: Map<string, Set<number>> | null = null;
  for (const node of world.nodes) {
    const producer = producerOf(node);
    if (producer === null) continue;
    const arrivals = results?.producers.get(node.id)?.arrivals;
    fates.made += producer.durable.made;
    fates.delivered += arrivals ? arrivedCount(arrivals) : 0;
    const open = openAt(producer);
    let own: Uint8Array | undefined;
    const look = (number: number): void => {
      if (open.has(number)) fates.inFlight++;
      else if ((own ??= (ahead ??= aheadOfGroup(world)).get(node.id))?.[number] === 1) fates.waiting++;
      else if (producer.durable.failed.has(number)) fates.givenUp++;
      else if ((sent ??= onTheWay(world)).get(node.id)?.has(number)) fates.inFlight++;
      else fates.lost++;
    };
    for (const number of arrivals?.missing ?? []) look(number);
    for (let number = (arrivals?.newest ?? 0) + 1; number <= producer.durable.made; number++) look(number);
  }
  return fates;
}

/** Numbers of records that a producer has and that are not acknowledged. */
function openAt({ lanes, early }: ProducerState): Set<number> {
  const open = new Set(early.map(({ number }) => number));
  for (const lane of lanes) {
    for (const number of lane.numbers) open.add(number);
    for (const { records } of lane.sent) for (const number of records.numbers) open.add(number);
  }
  return open;
}

/** For each producer, an array with 1 at the number of each record that was found. */
type Marks = Map<string, Uint8Array>;

/** Records that the group has not processed yet, including those that consumers have fetched. */
function aheadOfGroup(world: SeenWorld): Marks {
  const found: Marks = new Map();
  for (const node of world.nodes) {
    const producer = producerOf(node);
    if (producer !== null) found.set(node.id, new Uint8Array(producer.durable.made + 1));
  }
  const positions = positionsOf(world);
  for (const [place, log] of truthsOf(world).entries()) {
    const from = positions[place] ?? 0;
    const { sealed, active } = log;
    markBatches(found, active, from);
    for (let i = sealed.length - 1; i >= 0 && sealed[i].to > from; i--) {
      const first = i + 1 - STRETCH;
      if ((i + 1) % STRETCH > 0 || sealed[first].from < from) markBatches(found, sealed[i].batches, from);
      else {
        for (const [producer, numbers] of numbersIn(sealed, first)) mark(found, producer, numbers);
        i = first;
      }
    }
  }
  return found;
}

function markBatches(found: Marks, batches: readonly StoredBatch[], from: number): void {
  for (const batch of batches) {
    const { producer, numbers } = batch.records;
    const isBehind = batch.from < from;
    mark(found, producer, isBehind ? numbers.filter((_, i) => offsetOf(batch, i) >= from) : numbers);
  }
}

function mark(found: Marks, producer: string, numbers: readonly number[]): void {
  const marks = found.get(producer);
  if (marks !== undefined) for (const number of numbers) marks[number] = 1;
}

/**
 * A slow group has thousands of segments ahead. Segments never change, so this number of them is summarised together.
 */
const STRETCH = 16;

interface Stretch {
  segments: readonly Segment[];
  /** For each producer, the numbers of its records in these segments. */
  numbers: ReadonlyMap<string, readonly number[]>;
}

/**
 * Summaries by their first segment. After a log was cut or compacted, the other segments may differ from the stored
 * ones.
 */
const known = new WeakMap<Segment, Stretch>();

function numbersIn(sealed: readonly Segment[], first: number): Stretch['numbers'] {
  const before = known.get(sealed[first]);
  if (before?.segments.every((segment, i) => segment === sealed[first + i])) return before.numbers;
  const segments = sealed.slice(first, first + STRETCH);
  const found = new Map<string, number[]>();
  for (const { batches } of segments) {
    for (const { records } of batches) {
      const numbers = found.get(records.producer);
      if (numbers) numbers.push(...records.numbers);
      else found.set(records.producer, [...records.numbers]);
    }
  }
  known.set(sealed[first], { segments, numbers: found });
  return found;
}

function numbersOf(found: Map<string, Set<number>>, { producer }: RecordBatch): Set<number> {
  let numbers = found.get(producer);
  if (!numbers) found.set(producer, (numbers = new Set()));
  return numbers;
}

/** For each topic partition, the offset of its consumer, or the offset from which a new consumer would read. */
function positionsOf({ nodes }: SeenWorld): number[] {
  const committed = nodes.map(groupOf).find((group) => group !== null)?.committed ?? [];
  const positions = committed.map((offset) => Math.max(0, offset));
  const read = new Set<number>();
  for (const node of nodes) {
    for (const { partition, position } of consumerOf(node)?.readings ?? []) {
      const known = read.has(partition) ? positions[partition] : Infinity;
      positions[partition] = Math.min(known, Math.max(0, position));
      read.add(partition);
    }
  }
  return positions;
}

type LogMessage = Sent<LogMessages>;

/** The message that a pending kernel event delivers, or that a broker is writing to its disk. */
function pendingMessage(payload: LogMessage | Work | null): LogMessage | null {
  if (payload === null || !('name' in payload)) return payload;
  return payload.name === 'storing' ? (payload.data as LogMessage) : null;
}

/**
 * By producer: the numbers of records on a link, or at a broker that writes them. A producer that wants no answer
 * forgets such records.
 */
function onTheWay({ queue }: SeenWorld): Map<string, Set<number>> {
  const found = new Map<string, Set<number>>();
  forEachPending(queue, (slot) => {
    const message = pendingMessage(queue.payloads[slot] as LogMessage | Work | null);
    if (message?.type !== 'produce' || message.role === 'reply') return;
    const { records } = message.body;
    const numbers = numbersOf(found, records);
    for (const number of records.numbers) numbers.add(number);
  });
  return found;
}
