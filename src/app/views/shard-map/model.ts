/** Derives key ranges, load per shard and migration progress from snapshots of the planner and its shards. Pure. */
import type { ShardMap, ShardMapPicture, ShardPicture, MoveView } from '../../../nodes/sharding/view';
import type { NodeSnapshot } from '../../../protocol/messages';
import { counted } from '../../../scenario/text/wording';
import { formatNumber } from '../../../drawing/text/format';

type ShardMapSnapshot = NodeSnapshot<ShardMap>;

/** The view data of a shard; null while it is down. */
function shardDataOf({ picture }: ShardMapSnapshot): ShardPicture | null {
  return picture?.role === 'shard' ? picture : null;
}

/** A range of keys with the same owner and epoch. Its bounds are fractions of the key space, from 0 to 1. */
export interface KeyRange {
  from: number;
  to: number;
  owner: string;
  epoch: number;
  isMoving: boolean;
}

export function keyRangesOf({ owners, epochs, moving }: ShardMapPicture): KeyRange[] {
  const ranges: KeyRange[] = [];
  for (const [i, owner] of owners.entries()) {
    const [epoch = 0, isMoving = false] = [epochs[i], moving[i]];
    const [from, to] = [i / owners.length, (i + 1) / owners.length];
    const last = ranges.at(-1);
    if (last?.owner === owner && last.epoch === epoch && last.isMoving === isMoving) last.to = to;
    else ranges.push({ from, to, owner, epoch, isMoving });
  }
  return ranges;
}

/** A recent request: the position of its key, and its age from 0 for now to 1. */
export interface RecentRequest {
  at: number;
  age: number;
  shard: string;
}

/** The time for which a request is shown. */
const REQUEST_VISIBLE_US = 3_000_000;

export function recentRequestsOf(
  shards: readonly ShardMapSnapshot[],
  keys: number,
  nowUs: number,
): RecentRequest[] {
  return shards.flatMap((shard) => {
    const data = shardDataOf(shard);
    if (data === null) return [];
    return [...data.recentKeys].flatMap((key, i) => {
      const atUs = data.recentAtUs[i] ?? -1;
      const age = (nowUs - atUs) / REQUEST_VISIBLE_US;
      return atUs < 0 || age < 0 || age >= 1 ? [] : [{ at: key / keys, age, shard: shard.id }];
    });
  });
}

export interface ShardRow {
  id: string;
  /** Which keys the shard owns, as text; empty for none. */
  keysLabel: string;
  /** The number of rows; null while the shard is down. */
  rows: number | null;
  /** Its throughput in req/s. */
  perSec: number;
  /** The load as a multiple of the mean over all running shards with keys. */
  relativeLoad: number;
}

/**
 * One row for each shard that is present or has keys. A shard that is down serves nothing, whatever the planner last
 * heard from it.
 */
export function rowsOf({ parts, perSec }: ShardMapPicture, shards: readonly ShardMapSnapshot[]): ShardRow[] {
  const rows = shards.flatMap((shard) => {
    const data = shardDataOf(shard);
    const { id } = shard;
    const keysLabel = parts[id] ?? '';
    if (data === null && keysLabel === '') return [];
    return [{ id, keysLabel, rows: data?.rows ?? null, perSec: data === null ? 0 : (perSec[id] ?? 0) }];
  });
  const servingShards = rows.filter(({ keysLabel, rows: rowCount }) => keysLabel !== '' && rowCount !== null);
  const mean = servingShards.reduce((sum, row) => sum + row.perSec, 0) / Math.max(1, servingShards.length);
  return rows.map((row) => ({ ...row, relativeLoad: mean > 0 ? row.perSec / mean : 0 }));
}

/** A shard is hot when its load is more than this multiple of the mean. */
export const HOT_LOAD_RATIO = 1.5;

const SCHEME_LABELS: Readonly<Record<string, string>> = {
  range: 'range',
  hash: 'hash modulo n',
  consistent: 'a hash ring',
  directory: 'a directory',
};

/** `4000 keys by range on 5 shards.` */
export function describeMap({ scheme, keys, parts }: ShardMapPicture): string {
  const shardsWithKeys = Object.values(parts).filter((keysLabel) => keysLabel !== '').length;
  const shards = counted(shardsWithKeys, 'shard');
  return `${formatNumber(keys)} keys by ${SCHEME_LABELS[scheme] ?? scheme} on ${shards}.`;
}

/** `The busiest, s1, has 1.5 times the mean.`; empty without requests. */
export function describeBusiest(rows: readonly ShardRow[]): string {
  const busiest = rows.reduce<ShardRow | null>(
    (most, row) => (row.relativeLoad > (most?.relativeLoad ?? 0) ? row : most),
    null,
  );
  return busiest === null
    ? ''
    : `The busiest, ${busiest.id}, has ${busiest.relativeLoad.toFixed(1)} times the mean.`;
}

export interface Phase {
  title: string;
  says: string;
  state: 'done' | 'now' | 'next';
}

const PHASES = [
  { mode: 'copying', title: 'Copy' },
  { mode: 'catchingUp', title: 'Catch up' },
  { mode: 'switching', title: 'Cut over' },
  { mode: 'telling', title: 'Publish' },
] as const;

/** The phases of a migration, with details about the current phase. */
export function phasesOf({ mode, total, copied, behind }: MoveView): Phase[] {
  const now = PHASES.findIndex((phase) => phase.mode === mode);
  const says: Readonly<Record<string, string>> = {
    copying: `${formatNumber(Math.min(copied, total))} of ${formatNumber(total)} rows`,
    catchingUp: `${formatNumber(behind)} changes behind`,
    switching: 'closed: requests wait',
    telling: 'the new map is written',
  };
  return PHASES.map((phase, i) => ({
    title: phase.title,
    says: i === now ? (says[mode] ?? '') : '',
    state: i < now ? 'done' : i === now ? 'now' : 'next',
  }));
}
