// @quick
import { describe, expect, it } from 'vitest';
import {
  countedBy,
  firstMap,
  highWatermark,
  mayJoin,
  withAlive,
  withInSync,
  withPreferred,
  type ClusterMap,
} from './index';

const BROKERS = ['b1', 'b2', 'b3'];
const map = firstMap(3, BROKERS, 3);
const leaders = ({ partitions }: ClusterMap): string[] => partitions.map(({ leader }) => leader);
const alive = (...ids: string[]): Set<string> => new Set(ids);

describe('replicas', () => {
  it('[PL10] are spread in turn', () => {
    expect(leaders(map)).toEqual(BROKERS);
    expect(map.partitions[1].replicas).toEqual(['b2', 'b3', 'b1']);
    expect(firstMap(4, BROKERS, 2).partitions[3].replicas).toEqual(['b1', 'b2']);
  });

  it('[PL11] one that is in sync takes over, in a new epoch', () => {
    const after = withAlive(map, alive('b2', 'b3'), false);
    expect(leaders(after)).toEqual(['b2', 'b2', 'b3']);
    expect(after.partitions.map(({ epoch }) => epoch)).toEqual([2, 1, 1]);
    expect(after.partitions[0].inSync).toEqual(['b2', 'b3']);
    expect(withAlive(after, alive('b2', 'b3'), false)).toBe(after);
  });

  it('[PL11] [PL12] the last in-sync replica is waited for', () => {
    const alone = withAlive(map, alive('b1'), false);
    const none = withAlive(alone, alive('b2', 'b3'), false);
    expect(leaders(none)).toEqual(['', '', '']);
    expect(none.partitions[0].inSync).toEqual(['b1']);
    expect(leaders(withAlive(none, alive('b1', 'b2'), false))).toEqual(['b1', 'b1', 'b1']);
  });

  it('[PL12] unclean, any that is alive may lead', () => {
    const alone = withAlive(map, alive('b1'), true);
    const wrong = withAlive(alone, alive('b2', 'b3'), true);
    expect(leaders(wrong)).toEqual(['b2', 'b2', 'b3']);
    expect(wrong.partitions[0].inSync).toEqual(['b2']);
  });

  it('[PL13] only the leader of the present epoch says who is in sync', () => {
    const less = withInSync(map, 0, 'b1', 1, ['b1', 'b2']);
    expect(less.partitions[0].inSync).toEqual(['b1', 'b2']);
    expect(less.version).toBe(2);
    expect(withInSync(map, 0, 'b2', 1, ['b2'])).toBe(map);
    expect(withInSync(map, 0, 'b1', 0, ['b1'])).toBe(map);
  });

  it('[PL14] the preferred leader comes back when it is in sync', () => {
    const after = withAlive(map, alive('b2', 'b3'), false);
    expect(withPreferred(after, alive('b1', 'b2', 'b3'))).toBe(after);
    const back = withInSync(after, 0, 'b2', 2, ['b2', 'b3', 'b1']);
    expect(leaders(withPreferred(back, alive('b1', 'b2', 'b3')))).toEqual(BROKERS);
  });

  it('[PL15] the mark is where the slowest in-sync replica is', () => {
    const ends: Record<string, number> = { b1: 9, b2: 7, b3: 2 };
    expect(highWatermark(BROKERS, (id) => ends[id])).toBe(2);
    expect(highWatermark(['b1', 'b2'], (id) => ends[id])).toBe(7);
  });

  it('[PL16] who was asked to be let in counts, and who was asked to be left out still does', () => {
    const [partition] = withInSync(map, 0, 'b1', 1, ['b1', 'b2']).partitions;
    expect(countedBy(partition, [])).toEqual(['b1', 'b2']);
    expect(countedBy(partition, ['b1', 'b2', 'b3'])).toEqual(BROKERS);
    expect(countedBy(partition, ['b1'])).toEqual(['b1', 'b2']);
  });

  it('[PL17] a follower joins at the mark, and not before the start of the epoch', () => {
    expect([6, 7, 8].map((end) => mayJoin(end, 7, 0))).toEqual([false, true, true]);
    expect([7, 8, 9].map((end) => mayJoin(end, 7, 9))).toEqual([false, false, true]);
  });
});
