import { expect, it } from 'vitest';
import { ASIDE, ENDED, mergeWaits, noteWait, readWait, WAITS_KEPT } from './waits';

it('[K-M9] a wait keeps its duration, its node and its ending', () => {
  const waits: number[] = [];
  noteWait(waits, 1234, 3_600_000_001, ENDED.gaveUp + ASIDE);
  expect(waits.map(readWait)).toEqual([{ tookUs: 3_600_000_001, node: 1234, ended: 1, isAside: true }]);
});

it('[K-M9] a full window and a merged one keep the longest wait', () => {
  const waits: number[] = [];
  for (let i = 0; i < 500; i++) noteWait(waits, 0, i === 300 ? 9_000 : i, ENDED.answered);
  const merged = mergeWaits(waits, waits);
  expect([waits.length, merged.length]).toEqual([WAITS_KEPT, 16]);
  for (const kept of [waits, merged]) expect(readWait(Math.max(...kept)).tookUs).toBe(9_000);
});
