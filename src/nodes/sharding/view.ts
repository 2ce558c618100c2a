/** The data that views may read of a planner and its shards. Types only. */
import type { MoveStateName } from '../../patterns/sharding/index';

export type ShardMap = {
  name: 'shard-map';
  ask: null;
  picture: ShardMapPicture | ShardPicture | { role: 'router' };
};

/** The picture of a planner: the keys in their order, in equal pieces. */
export type ShardMapPicture = {
  role: 'planner';
  scheme: string;
  version: number;
  keys: number;
  owners: readonly string[];
  epochs: readonly number[];
  moving: readonly boolean[];
  /** By shard: what it has, in words; and requests a second. */
  parts: Readonly<Record<string, string>>;
  perSec: Readonly<Record<string, number>>;
  note: string;
  move: MoveView | null;
};

export type MoveView = {
  from: string;
  to: string;
  mode: MoveStateName;
  total: number;
  copied: number;
  /** The part of the rows that has gone over. */
  progress: number;
  /** Changes the new owner lacks. */
  behind: number;
};

/** The picture of a shard while it runs: its rows, and the last keys it was asked for. */
export type ShardPicture = {
  role: 'shard';
  rows: number;
  recentKeys: Int32Array;
  recentAtUs: Float64Array;
};
