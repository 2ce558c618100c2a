// @quick
import { expect, it } from 'vitest';
import { createCopy } from '../consistency/index';
import { applyNext, createReplicaStore, write } from '../replication/index';
import {
  resolveRegion,
  backUp,
  DELETED,
  homeOf,
  liveRows,
  merge,
  planRestore,
  safeAtUs,
  serversFor,
  stamped,
  type Readiness,
} from './index';

it.each<[Readiness, boolean, number, string]>([
  ['pilotLight', false, 0, 'aaaaa'],
  ['warmStandby', false, 4, 'aaaaa'],
  ['warmStandby', true, 4, 'baaab'],
  ['activeActive', false, 8, 'bbbbb'],
])(
  '[RG1] [RG2] a standby as %s (canary: %s) has %i of 8 servers, and its share of users',
  (readiness, isCanary, servers, sent) => {
    const standbys = [{ id: 'b', readiness, isCanary }];
    expect([true, false].map((leads) => serversFor(readiness, leads, 8))).toEqual([8, servers]);
    expect([0, 1, 2, 3, 4].map((user) => resolveRegion('a', standbys, user, 'b')).join('')).toBe(sent);
    expect(resolveRegion('a', standbys, 1, 'a')).toBe('a');
    expect(resolveRegion('a', [], 0, 'b')).toBe('a');
  },
);

it('[RG3] [RG4] [RG5] a restore brings back the last backup before the deletion, and keeps newer rows', () => {
  const store = createReplicaStore();
  const put = (value: number, ...keys: number[]): void => {
    for (const key of keys) {
      write(store, 1, key, value, 0);
      applyNext(store);
    }
  };
  put(10, 1, 2, 3);
  const before = backUp(store);
  put(20, 2, 4);
  put(DELETED, 1, 2, 3, 4);
  expect(liveRows(store)).toEqual([]);
  put(30, 3);
  const { rows, missing } = planRestore(store, [before, backUp(store)]);
  expect(rows).toMatchObject([
    { key: 1, value: 10 },
    { key: 2, value: 10 },
  ]);
  expect(missing).toBe(2);
  expect(planRestore(store, [])).toEqual({ rows: [], missing: 3 });
});

it('[RG6] the later timestamp stays, and a write is dropped only when the winner did not know it', () => {
  const [a, b] = [createCopy(), createCopy()];
  const [early, late] = [stamped(a, 'a', 10, 1, 100), stamped(b, 'b', 20, 1, 200)];
  merge(a, early);
  merge(b, late);
  expect(merge(a, late)).toEqual({ stays: true, dropped: early });
  expect(merge(b, early)).toEqual({ stays: false, dropped: early });
  expect(merge(a, late)).toEqual({ stays: false, dropped: null });
  const behind = stamped(a, 'a', 15, 1, 300);
  expect(merge(a, behind)).toEqual({ stays: false, dropped: behind });
  expect(merge(a, stamped(a, 'a', 30, 1, 400))).toEqual({ stays: true, dropped: null });
});

it('[RG7] [RG8] a key has one home, and a write waits for twice the clock error', () => {
  expect([0, 1, 2].map((key) => homeOf(key, ['a', 'b']))).toEqual(['a', 'b', 'a']);
  expect(homeOf(1, [])).toBeUndefined();
  expect(safeAtUs(stamped(createCopy(), 'a', 100, 1, 1), 7)).toBe(114);
});
