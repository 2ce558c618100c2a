// @quick
import { describe, expect, it } from 'vitest';
import { changeOfWorkers, wantedForBacklog } from './index';

const rules = { min: 2, max: 6, backlogEach: 10 };
const view = { wanted: 2, present: 3, coming: 0, waitsToAdd: false, waitsToRemove: false };

describe('autoscaling by backlog', () => {
  it.each([
    [0, 2],
    [20, 2],
    [21, 3],
    [60, 6],
    [1000, 6],
  ])('[AS1] a backlog of %i wants %i workers', (backlog, workers) => {
    expect(wantedForBacklog(backlog, rules)).toBe(workers);
  });

  it('[AS2] all that are missing come at once, and only once', () => {
    expect(changeOfWorkers({ ...view, wanted: 6 })).toBe(3);
    expect(changeOfWorkers({ ...view, wanted: 6, coming: 2 })).toBe(1);
    expect(changeOfWorkers({ ...view, wanted: 6, coming: 3, waitsToRemove: true })).toBe(0);
  });

  it('[AS3] one goes at a time, none while it cools down or others come', () => {
    expect(changeOfWorkers({ ...view, present: 6 })).toBe(-1);
    expect(changeOfWorkers({ ...view, present: 6, waitsToRemove: true })).toBe(0);
    expect(changeOfWorkers({ ...view, coming: 1 })).toBe(0);
  });

  it('[AS7] a wait to add holds nobody up who is to go, nor the other way round', () => {
    const [up, down] = [{ wanted: 6 }, { wanted: 1 }].map((one) => ({ ...view, ...one }));
    expect(changeOfWorkers({ ...up, waitsToAdd: true })).toBe(0);
    expect(changeOfWorkers({ ...down, waitsToAdd: true })).toBe(-1);
    expect(changeOfWorkers({ ...up, waitsToRemove: true })).toBe(3);
    expect(changeOfWorkers({ ...down, waitsToRemove: true })).toBe(0);
  });
});
