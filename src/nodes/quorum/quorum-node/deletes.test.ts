import { describe, expect, it } from 'vitest';
import { conservationProblems, counted } from '../../../kernel/testing/conservation';
import { findNonPlainData } from '../../../kernel/plain';
import { during } from '../../../kernel/testing/tiny';
import { contextOf, valuesOf } from '../../../patterns/quorum/index';
import { nodeIds, runStore, type Ask, type StoreParts, type StoreRun } from './testing/store';

const write = (atMs: number, to: string, value: number): Ask => ({ atMs, to, type: 'write', value });
const remove = (atMs: number, to: string, value: number): Ask => ({ atMs, to, type: 'delete', value });
const read = (atMs: number, to: string): Ask => ({ atMs, to, type: 'read' });

/** The values of each read, in the order of the questions. */
function found({ told }: StoreRun, asks: readonly Ask[]): number[][] {
  return [...told]
    .sort((a, b) => a.ask - b.ask)
    .filter(({ ask }) => asks[ask].type === 'read')
    .map(({ versions }) => valuesOf(versions));
}

/** For each node, the number of versions of the key on its disk, and the number of values. */
function disks(run: StoreRun): [versions: number, values: number][] {
  return nodeIds(3).map((id) => {
    const versions = run.versions(id, 0);
    return [versions.length, valuesOf(versions).length];
  });
}

describe('a delete', () => {
  it('leaves a tombstone on all replicas, and readers find nothing', () => {
    const asks = [write(10, 's1', 1), remove(100, 's2', 2), read(200, 's3')];
    const run = runStore({ asks }, [], 60_000);
    expect(run.told.map(({ status }) => status)).toEqual(['completed', 'completed', 'completed']);
    expect(found(run, asks)).toEqual([[]]);
    expect(disks(run)).toEqual([
      [1, 0],
      [1, 0],
      [1, 0],
    ]);
    expect(findNonPlainData(run.sim.world)).toEqual([]);
    expect(conservationProblems(run.sim)).toEqual([]);
  });

  it('stands until somebody writes again', () => {
    const asks = [write(10, 's1', 1), remove(100, 's2', 2), write(200, 's3', 3), read(300, 's1')];
    const run = runStore({ asks, node: { graceMs: 1_000 } }, [], 5_000);
    expect(found(run, asks)).toEqual([[3]]);
    expect(nodeIds(3).map((id) => run.node(id).tombstones)).toEqual([0, 0, 0]);
  });

  it('spares with siblings what was written by somebody who had not seen what it deletes', () => {
    const node = { conflicts: 'vectorClocks' };
    const [{ versions }] = runStore({ node, asks: [write(10, 's1', 1)] }).told;
    const asks: Ask[] = [
      write(10, 's1', 1),
      write(100, 's2', 2),
      { ...remove(200, 's3', 3), context: contextOf(versions) },
      read(300, 's1'),
    ];
    const run = runStore({ node: { ...node, graceMs: 1_000 }, asks }, [], 5_000);
    expect(found(run, asks)).toEqual([[2]]);
    expect(disks(run)).toEqual([
      [1, 1],
      [1, 1],
      [1, 1],
    ]);
  });
});

describe('a replica that was away when a key was deleted', () => {
  const asks = [write(10, 's1', 1), remove(600, 's1', 2), read(3_000, 's2'), read(3_500, 's2')];
  const away = [during(500, 2_500, 'crash', 's3')];
  const parts = (graceMs: number, more: StoreParts['node'] = {}): StoreParts => ({
    asks,
    node: { graceMs, handoff: 'off', readLevel: 'all', ...more },
  });

  it('learns of it while the others have their tombstones', () => {
    for (const graceMs of [0, 5_000]) {
      const run = runStore(parts(graceMs), away, 4_000);
      expect(found(run, asks)).toEqual([[], []]);
      expect(disks(run)).toEqual([
        [1, 0],
        [1, 0],
        [1, 0],
      ]);
    }
  });

  it('brings the value back when they have thrown them away', () => {
    const run = runStore(parts(1_000), away, 4_000);
    expect(found(run, asks)).toEqual([[1], [1]]);
    expect(disks(run)).toEqual([
      [1, 1],
      [1, 1],
      [1, 1],
    ]);
    expect(nodeIds(3).map((id) => counted(run.sim, `${id}.revived`))).toEqual([1, 1, 0]);
  });

  it('is sent no hint that is older than the grace time', () => {
    const hints = { handoff: 'hints', handoffEveryMs: 100 };
    expect(found(runStore(parts(5_000, hints), away, 4_000), asks)).toEqual([[], []]);
    const late = runStore(parts(1_000, hints), away, 4_000);
    expect(found(late, asks)).toEqual([[1], [1]]);
    expect(late.node('s1').durable.hints.size).toBe(0);
  });
});

it('a node that restarts throws its tombstones away in time, too', () => {
  const asks = [write(10, 's1', 1), remove(100, 's1', 2)];
  const run = runStore({ asks, node: { graceMs: 1_000 } }, [during(500, 700, 'crash', 's2')], 1_000);
  expect(disks(run)[1]).toEqual([1, 0]);
  run.sim.advance(1_200_000);
  expect(disks(run)).toEqual([
    [0, 0],
    [0, 0],
    [0, 0],
  ]);
});

it('a reader with a token of a deleted value is answered when nothing is left of it', () => {
  const [{ versions }] = runStore({ asks: [write(10, 's1', 1)] }).told;
  const asks: Ask[] = [write(10, 's1', 1), remove(100, 's1', 2), { ...read(2_000, 's2'), atLeast: versions }];
  const run = runStore({ asks, node: { graceMs: 1_000 } }, [], 3_000);
  expect(run.told.map(({ status }) => status)).toEqual(['completed', 'completed', 'completed']);
  expect(found(run, asks)).toEqual([[]]);
});
