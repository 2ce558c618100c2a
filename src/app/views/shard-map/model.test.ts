import { describe, expect, it } from 'vitest';
import type { ShardMap, ShardMapPicture, ShardPicture, MoveView } from '../../../nodes/sharding/view';
import { nodeSnapshot } from '../cluster/testing/node-snapshot';
import { phasesOf, recentRequestsOf, rowsOf, describeBusiest, describeMap, keyRangesOf } from './model';

const picture: ShardMapPicture = {
  role: 'planner',
  scheme: 'range',
  version: 2,
  keys: 100,
  owners: ['s1', 's1', 's2', 's2'],
  epochs: [1, 1, 1, 2],
  moving: [false, true, false, false],
  parts: { s1: '0 – 49', s2: '50 – 99', s3: '' },
  perSec: { s1: 9, s2: 3, s3: 0 },
  note: '',
  move: null,
};

const told = (recentKeys: number[], recentAtUs: number[]): ShardPicture => ({
  role: 'shard',
  rows: 50,
  recentKeys: Int32Array.from(recentKeys),
  recentAtUs: Float64Array.from(recentAtUs),
});

describe('the strip', () => {
  it('has a stretch wherever owner, epoch or move differ', () => {
    expect(keyRangesOf(picture).map(({ from, to, owner }) => [from, to, owner])).toEqual([
      [0, 0.25, 's1'],
      [0.25, 0.5, 's1'],
      [0.5, 0.75, 's2'],
      [0.75, 1, 's2'],
    ]);
  });

  it('shows requests of the last three seconds at their keys', () => {
    const shards = [
      nodeSnapshot<ShardMap>('s1', told([10, 20, 30], [1_000_000, 4_000_000, -1])),
      nodeSnapshot<ShardMap>('s2', null),
    ];
    expect(recentRequestsOf(shards, 100, 4_000_001)).toEqual([{ at: 0.2, age: 1 / 3_000_000, shard: 's1' }]);
  });
});

describe('the table', () => {
  it('measures load by the mean of the shards that have keys, and leaves out machines not in use', () => {
    const shards = [
      ...['s1', 's2', 's3'].map((id) => nodeSnapshot<ShardMap>(id, told([], []))),
      nodeSnapshot<ShardMap>('s4', null),
    ];
    const rows = rowsOf(picture, shards);
    expect(rows.map(({ id, rows: held, relativeLoad: byMean }) => [id, held, byMean])).toEqual([
      ['s1', 50, 1.5],
      ['s2', 50, 0.5],
      ['s3', 50, 0],
    ]);
    expect(describeBusiest(rows)).toBe('The busiest, s1, has 1.5 times the mean.');
    expect(describeBusiest([])).toBe('');
  });

  it('a shard that is down serves nothing, though the planner remembers what it served', () => {
    const rows = rowsOf(picture, [
      nodeSnapshot<ShardMap>('s1', null),
      nodeSnapshot<ShardMap>('s2', told([], [])),
    ]);
    expect(
      rows.map(({ id, rows: held, perSec, relativeLoad: byMean }) => [id, held, perSec, byMean]),
    ).toEqual([
      ['s1', null, 0, 0],
      ['s2', 50, 3, 1],
    ]);
  });
});

describe('a move', () => {
  const move: MoveView = {
    from: 's1',
    to: 's3',
    mode: 'copying',
    total: 50,
    copied: 20,
    progress: 0.4,
    behind: 0,
  };

  it('is told in its phases', () => {
    expect(phasesOf(move)[0]).toEqual({ title: 'Copy', says: '20 of 50 rows', state: 'now' });
    const states = phasesOf({ ...move, mode: 'switching' }).map(({ state }) => state);
    expect(states).toEqual(['done', 'done', 'now', 'next']);
  });

  it('stands beside the map in words', () => {
    expect(describeMap(picture)).toBe('100 keys by range on 2 shards.');
    expect(describeMap({ ...picture, parts: { s1: 'all' } })).toMatch(/on 1 shard\.$/);
  });
});
