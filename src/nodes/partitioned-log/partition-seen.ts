/** The partition that the cards follow: where its reader has changed of late, or else where it works now. */
import { diskOf } from '../../kernel/index';
import type { Watched } from '../display/details/contract';
import type { LogEntry, LogRow, LogRows } from '../display/details/log';
import { heldUs } from '../display/details/sent';
import { GROUP_COORDINATOR, LOG_BROKER, RESULTS } from './kinds';

export interface SeenPartition {
  partition: number;
  partitions: number;
  /** The offsets that are shown. */
  offsets: readonly number[];
  /** The reader, the end of its work, and the end of what it has committed. */
  reader: string;
  isDown: boolean;
  done: number;
  committed: number;
  /** The reader that began at the commit, the end of its work, and when it began. */
  next?: { reader: string; done: number; sinceUs: number };
  /** Its reader is far behind now. */
  isLagging: boolean;
  /** The record of the customer. */
  followed: number;
}

/** In a story, a change of readers stays in sight for so many real seconds. */
const HELD_SEC = 6;
const COLUMNS = 8;
/** Up to so many unprocessed records are the ordinary batches of a reader that keeps up. */
const USUAL_LAG = 24;
/** More than a batch holds, so that the cells add up to the count beside them. */
const MAX_OFFSETS = 1000;

function range(from: number, to: number): number[] {
  return Array.from({ length: Math.max(0, to - from) }, (_, i) => from + i);
}

/** @param consumer limits the choice to the partitions that it reads, or has just handed over */
export function partitionSeen(context: Watched, consumer?: string): SeenPartition | undefined {
  const { nodes } = context.world;
  const results = nodes.flatMap((node) => diskOf(node, RESULTS) ?? []).at(0);
  const group = nodes.flatMap((node) => diskOf(node, GROUP_COORDINATOR)?.group ?? []).at(0);
  if (!results || !group) return undefined;
  const logs = nodes.flatMap((node) => diskOf(node, LOG_BROKER) ?? []);
  const all = group.committed.map((offset, partition) => {
    const { reader = group.owners[partition], handover } = results.readers.get(partition) ?? {};
    const passed = results.passed.at(partition) ?? 0;
    const end = Math.max(passed, ...logs.map(({ marks }) => marks.at(partition) ?? 0));
    const isLate = handover && handover.atUs > context.nowUs - heldUs(context, HELD_SEC);
    const one = isLate
      ? { ...handover, next: { reader, done: handover.reached, sinceUs: handover.atUs } }
      : { reader, done: passed, committed: Math.max(0, offset), next: undefined };
    return {
      ...one,
      partition,
      end,
      isLagging: end - passed > USUAL_LAG,
      isDown: nodes.some(({ id, up }) => id === one.reader && !up),
    };
  });
  const weightOf = ({ isDown, isLagging, next, done, committed }: (typeof all)[number]): number =>
    isDown || next ? 2 + Number(isDown) + Math.abs(done - committed) : Number(isLagging);
  const own = all.filter(({ reader, next }) => !consumer || reader === consumer || next?.reader === consumer);
  const baseline = own.at(Math.floor(own.length / 2));
  if (!baseline) return undefined;
  const { end, ...one } = own.reduce((a, b) => (weightOf(b) > weightOf(a) ? b : a), baseline);
  const [low, high] = [Math.min(one.done, one.committed), Math.max(one.done, one.committed)];
  const to = Math.min(end, Math.max(high + 2, low - 2 + COLUMNS));
  const offsets = range(Math.max(0, Math.min(low - 2, to - COLUMNS)), to).slice(0, MAX_OFFSETS);
  const rescued = Math.min(Math.max(one.done, one.committed + 1), (one.next?.done ?? one.done) - 1);
  const isImpacted = (one.isDown || one.next) && (one.done < one.committed || (one.next && isRepeating(one)));
  return {
    ...one,
    partitions: all.length,
    offsets,
    followed: isImpacted ? Math.min(low + 1, high - 1) : rescued,
  };
}

/** Tells whether the next reader has more to do again than the last record or two. */
export function isRepeating({ done, committed }: Pick<SeenPartition, 'done' | 'committed'>): boolean {
  return done - committed > 2;
}

/** Says which moment the cards show, while they hold a change of readers. */
export function momentOf(one: SeenPartition | undefined): string | undefined {
  if (!one?.next) return undefined;
  const { reader } = one.next;
  return `when ${reader} ${reader === one.reader ? 'resumed' : 'took over'}`;
}

/** Rows whose columns all cards of the partition share. */
export function logOf(one: SeenPartition | undefined, rows: (one: SeenPartition) => LogRow[]): LogRows {
  const keep = one ? [one.followed, one.done - 1, one.committed - 1, one.done, one.committed] : [];
  return {
    is: 'log',
    form: 'row',
    group: 'partition',
    rows: one ? rows(one) : [],
    keep,
    until: one?.offsets.at(-1),
    most: COLUMNS + 2,
    bookmark: one && { at: one.committed, says: 'the commit' },
  };
}

/** An entry for each offset that has a look. */
export function entriesOf(
  { offsets }: SeenPartition,
  lookOf: (at: number) => Omit<LogEntry, 'at'> | false,
): LogEntry[] {
  return offsets.flatMap((at) => {
    const look = lookOf(at);
    return look ? [{ at, ...look }] : [];
  });
}
