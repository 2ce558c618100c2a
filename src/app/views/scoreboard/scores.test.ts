import { expect, it } from 'vitest';
import type { SideScore, StoreScore } from '../../../nodes/quorum/view';
import { availabilityCell, consistencyCell, successRateCell, wasPartitioned } from './scores';

function side(name: string, askedSplit: number, answeredSplit: number): SideScore {
  return { side: name, asked: 50, answered: 40, askedSplit, answeredSplit };
}

function store(id: string, anomalies: number, ...sides: SideScore[]): StoreScore {
  const none = { marked: 0, markedOld: 0, conflicts: 0, settled: 0 };
  return { store: id, split: false, sides, anomalies, ...none };
}

const cp = store('cp', 0, side('north', 20, 1), side('south', 10, 10));
const ap = store('ap', 3, side('north', 20, 20), side('south', 10, 10));
const ca = store('ca', 0, side('north', 0, 0));

it('says what a partition took from each, and nothing of one that met none', () => {
  expect([cp, ap, ca].map((one) => consistencyCell(one).text)).toEqual(['yes', 'no', '–']);
  expect([cp, ap, ca].map((one) => availabilityCell(one).text)).toEqual(['no', 'yes', '–']);
  expect(availabilityCell(cp).detail).toBe('south only');
  expect(cp.sides.map((one) => successRateCell(one))).toEqual([
    { text: '5 %', detail: '1 of 20', tone: 'bad' },
    { text: '100 %', detail: '10 of 10', tone: 'good' },
  ]);
  expect([cp, ap, ca].map(wasPartitioned)).toEqual([true, true, false]);
  expect(availabilityCell({ ...cp, sides: [cp.sides[0]] }).text).toBe('no');
});
