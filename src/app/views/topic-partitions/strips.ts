/**
 * Combines the snapshots of a partitioned log's nodes into a strip for each partition, and places offsets on it. Pure.
 */
import type { GroupPicture, TopicPartitions } from '../../../nodes/partitioned-log/view';
import type { NodeSnapshot } from '../../../protocol/messages';
import { counted } from '../../../scenario/text/wording';
import { formatNumber } from '../../../drawing/text/format';

/** A follower replica and its log end offset. */
export interface Follower {
  id: string;
  end: number;
  inSync: boolean;
}

export interface Strip {
  partition: number;
  /** The leader; empty when there is none. */
  leader: string;
  /** The start and end offsets of the leader's log. */
  start: number;
  end: number;
  /** The high watermark, up to which consumers may read. */
  mark: number;
  followers: readonly Follower[];
  /** The owner of the partition in the group, and the group's committed offset. */
  owner: string;
  committed: number;
  /**
   * The position of an owner that is in no consumer group. It seldom saves its offset, so lag is measured from here.
   */
  reached?: number;
  /** Its last record is a close mark. */
  isClosed?: boolean;
  /** The last range of offsets that was processed twice. */
  again?: { from: number; to: number };
  /** The last range of offsets that was never processed. */
  skipped?: { from: number; to: number };
  /**
   * The consumers that read the partition, with the next offset to process (`position`) and to fetch (`next`). They
   * include zombies, which still read although they have left the group.
   */
  readers: readonly { id: string; position: number; next: number; works: boolean }[];
}

type NodeData = TopicPartitions['picture'];

/** The view data of the nodes with a role, by node id. Nodes without data are left out. */
export function dataByRole<R extends NodeData['role']>(
  snapshots: readonly NodeSnapshot<TopicPartitions>[],
  role: R,
): ReadonlyMap<string, Extract<NodeData, { role: R }>> {
  return new Map(
    snapshots.flatMap(({ id, picture }) =>
      picture !== null && hasRole(picture, role) ? [[id, picture] as const] : [],
    ),
  );
}

function hasRole<R extends NodeData['role']>(
  picture: NodeData,
  role: R,
): picture is Extract<NodeData, { role: R }> {
  return picture.role === role;
}

/** The first value of a map, or null. */
export function firstValueOf<T>(byNode: ReadonlyMap<string, T>): T | null {
  return byNode.values().next().value ?? null;
}

/** One strip for each topic partition; none until the controller has a partition map. */
export function stripsOf(snapshots: readonly NodeSnapshot<TopicPartitions>[]): Strip[] {
  const map = firstValueOf(dataByRole(snapshots, 'controller'));
  const group = firstValueOf(dataByRole(snapshots, 'coordinator'));
  const results = firstValueOf(dataByRole(snapshots, 'results'));
  const brokers = dataByRole(snapshots, 'broker');
  const owners = [...dataByRole(snapshots, 'owner')];
  const consumers = [
    ...dataByRole(snapshots, 'consumer'),
    ...owners.map(([id, { readings }]) => [id, { readings, works: -1 }] as const),
  ];
  const saved = owners.flatMap(([id, picture]) => picture.saved.map((one) => ({ id, ...one })));
  const closed = firstValueOf(dataByRole(snapshots, 'closer'))?.closed;
  return (map?.partitions ?? []).map(({ leader, replicas, inSync }, partition): Strip => {
    const leaderLog = brokers.get(leader === '' ? (inSync[0] ?? '') : leader);
    const savedOffset = saved.find((one) => one.partition === partition);
    return {
      partition,
      isClosed: closed?.includes(partition),
      leader,
      start: leaderLog?.starts[partition] ?? 0,
      end: leaderLog?.ends[partition] ?? 0,
      mark: leaderLog?.marks[partition] ?? 0,
      followers: replicas
        .filter((id) => id !== leader)
        .map((id) => ({ id, end: brokers.get(id)?.ends[partition] ?? 0, inSync: inSync.includes(id) })),
      again: results?.again.find((run) => run.partition === partition),
      skipped: results?.skipped.find((run) => run.partition === partition),
      owner: group?.owners[partition] ?? savedOffset?.id ?? '',
      committed: Math.max(0, group?.committed[partition] ?? savedOffset?.offset ?? 0),
      reached: owners.flatMap(([, { readings }]) => readings).find((one) => one.partition === partition)
        ?.position,
      readers: consumers.flatMap(([id, { readings, works }]) =>
        readings
          .filter((reading) => reading.partition === partition)
          .map(({ position, next }) => ({
            id,
            position: Math.max(0, position),
            next: Math.max(0, next),
            works: works === partition,
          })),
      ),
    };
  });
}

/** The number of records that the group has not committed yet, or that an owner has not read. */
export function lagOf({ end, committed, reached = committed, start }: Strip): number {
  return Math.max(0, end - Math.max(start, reached));
}

/** The numbers of offsets that a strip can show. */
const SPANS = [36, 50, 100, 200, 500, 1000, 2000, 5000];
/** Up to this number, each offset has its own cell. */
export const MAX_CELLS = 50;

/** The number of offsets on a strip. It is the same for all strips, and large enough for all unfinished records. */
export function spanOf(strips: readonly Strip[]): number {
  const needed = Math.max(
    0,
    ...strips.map((strip) => {
      const { end, followers, readers, committed, start } = strip;
      const low = Math.min(
        committed,
        ...followers.map((follower) => follower.end),
        ...readers.map(({ position }) => position),
      );
      return end - Math.max(start, low);
    }),
  );
  const fits = SPANS.find((span) => span >= 1.25 * needed);
  return fits ?? 1000 * Math.ceil((1.25 * needed) / 1000);
}

/**
 * The state of a record. `again`: processed twice. `early`: committed before it was processed. `done`: processed but
 * not committed. `tentative`: above the high watermark.
 */
export type RecordState =
  | 'again'
  | 'skipped'
  | 'committed'
  | 'early'
  | 'done'
  | 'fetched'
  | 'waiting'
  | 'tentative';

/** Consecutive records in the same state. `left` and `width` are fractions of the strip's width. */
export interface Segment {
  /** The state that these records share. */
  fate: RecordState;
  left: number;
  width: number;
}

/** The states of the records on a strip whose right end is the newest record, the oldest first. */
export function segmentsOf(strip: Strip, span: number): Segment[] {
  const { start, end, mark, committed, readers } = strip;
  const faultyRanges = (['again', 'skipped'] as const)
    .flatMap((fate) => (strip[fate] ? [{ fate, ...strip[fate] }] : []))
    .sort((a, b) => a.from - b.from);
  const from = end - span;
  const reader = readers[0];
  const done = Math.max(committed, reader?.position ?? 0);
  const borders: [RecordState, number][] = [
    ['committed', Math.min(committed, reader?.position ?? committed)],
    ['early', committed],
    ['done', done],
    ['fetched', Math.max(done, reader?.next ?? 0)],
    ['waiting', mark],
    ['tentative', end],
  ];
  const segments: Segment[] = [];
  let at = Math.max(start, from);
  const add = (fate: RecordState, to: number): void => {
    if (to <= at) return;
    segments.push({ fate, left: (at - from) / span, width: (to - at) / span });
    at = to;
  };
  for (const [fate, border] of borders) {
    const to = Math.min(end, border);
    for (const run of faultyRanges) {
      add(fate, Math.min(to, run.from));
      add(run.fate, Math.min(to, run.to));
    }
    add(fate, to);
  }
  return segments;
}

/** The position of an offset, from 0 to 1; null outside the strip. */
export function positionOnStrip(offset: number, { end }: Strip, span: number): number | null {
  const share = (offset - end + span) / span;
  return share < 0 || share > 1 ? null : share;
}

/** Two names overlap when their positions are closer than this share of a strip. */
const OVERLAP_SHARE = 0.09;

/** For each reader, the number of earlier names that would overlap its name. */
export function labelOverlapsOf(strip: Strip, span: number): number[] {
  const positions = strip.readers.map(({ position }) => positionOnStrip(position, strip, span) ?? 0);
  return positions.map(
    (fraction, i) => positions.slice(0, i).filter((one) => Math.abs(one - fraction) < OVERLAP_SHARE).length,
  );
}

/** `c1 is out of the group, and reads on.`; empty when all readers belong to the group. */
export function describeZombies(strips: readonly Strip[]): string {
  const ids = strips.flatMap(({ owner, readers }) =>
    readers.filter(({ id }) => id !== owner).map(({ id }) => id),
  );
  const zombieIds = [...new Set(ids)].sort();
  if (zombieIds.length === 0) return '';
  return zombieIds.length === 1
    ? `${zombieIds.join('')} no longer owns what it reads.`
    : `${zombieIds.join(', ')} no longer own what they read.`;
}

/** `Generation 3: 3 consumers read 6 partitions. 12 records behind.` */
export function describeGroup(group: GroupPicture | null, strips: readonly Strip[]): string {
  if (group === null) return 'The group has no coordinator.';
  const lagText = `Consumer lag: ${formatNumber(strips.reduce((sum, strip) => sum + lagOf(strip), 0))} records.`;
  if (group.joining) return `The group is rebalancing. ${lagText}`;
  const consumerCount = new Set(group.owners.filter((owner) => owner !== '')).size;
  const who = consumerCount === 1 ? '1 consumer reads' : `${counted(consumerCount, 'consumer')} read`;
  return `Generation ${group.generation}: ${who} ${counted(strips.length, 'partition')}. ${lagText}`;
}
