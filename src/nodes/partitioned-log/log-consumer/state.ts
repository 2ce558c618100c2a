import { NO_EVENT, type Context, type EventHandle } from '../../../kernel/index';
import { offsetOf, type StoredBatch } from '../../../patterns/partitioned-log/index';
import type { JoinAnswer, LogMessages } from '../messages';
import { createFinder, type Finder } from '../log-broker/finding';
import type { logConsumerParams } from './params';

export type LogConsumerContext = Context<typeof logConsumerParams, LogMessages>;

/** A topic partition that the consumer reads. */
export type PartitionState = {
  /** Distinguishes this reading from earlier ones of the same partition. */
  id: number;
  partition: number;
  /** The next offset to take effect, the next one to fetch, and the committed one; −1 for none. */
  position: number;
  next: number;
  committed: number;
  /** Epoch of the last fetched record; −1 before the first. */
  epoch: number;
  /** Fetched batches that are not finished, and the number of their records. */
  batches: StoredBatch[];
  buffered: number;
  fetching: boolean;
};

/** The current work: some records of one partition. */
export type Poll = {
  reading: number;
  partition: number;
  from: number;
  upTo: number;
  /** Its end is committed before processing. The setting may change while the poll lasts. */
  commitsFirst: boolean;
};

export type LogConsumerState = {
  finder: Finder;
  startedAtUs: number;
  /** −1 while it belongs to no generation. */
  generation: number;
  commitsSent: number;
  /** The open call with which it joins; 0 for none. */
  joining: number;
  /** The consumer gives up all partitions and joins again as soon as the poll has ended. */
  givesUp: boolean;
  /** Set while it is being removed: it joins no more. `left` once it has told the coordinator. */
  closing: 'polling' | 'left' | null;
  /** Its part of a new generation, which waits until the poll on a lost partition has ended. */
  joined: JoinAnswer | null;
  readings: PartitionState[];
  readingsMade: number;
  turn: number;
  poll: Poll | null;
  /** The timer after which the current poll has taken too long, and whether that has happened. */
  limit: EventHandle;
  hangs: boolean;
};

export function createState(ctx: LogConsumerContext): LogConsumerState {
  return {
    finder: createFinder(),
    startedAtUs: ctx.nowUs,
    generation: -1,
    commitsSent: 0,
    joining: 0,
    givesUp: false,
    closing: null,
    joined: null,
    readings: [],
    readingsMade: 0,
    turn: 0,
    poll: null,
    limit: NO_EVENT,
    hangs: false,
  };
}

/** The reading with this id, or undefined when it has been given up. */
export function readingOf({ readings }: LogConsumerState, id: number): PartitionState | undefined {
  return readings.find((reading) => reading.id === id);
}

/** The offset after the next `records` records, and the number of records up to it. */
export function ahead(
  batches: readonly StoredBatch[],
  from: number,
  upTo: number,
  records: number,
): { offset: number; count: number } {
  let count = 0;
  let offset = from;
  for (const batch of batches) {
    if (batch.to <= offset) continue;
    if (batch.from >= upTo) break;
    if (batch.offsets === null) {
      const first = Math.max(batch.from, from);
      const last = Math.min(batch.to, upTo, first + records - count);
      count += last - first;
      offset = last;
    } else {
      for (let i = 0; i < batch.offsets.length && count < records; i++) {
        const at = offsetOf(batch, i);
        if (at < from || at >= upTo) continue;
        count++;
        offset = at + 1;
      }
      // Gaps at the end of a batch are skipped together with the batch.
      if (count < records) offset = Math.min(batch.to, upTo);
    }
    if (count >= records) break;
  }
  return { offset, count };
}
