import { describe, expect, it } from 'vitest';
import type { HistoryView, OperationView } from '../../../protocol/messages';
import { EMPTY_CACHE, mergeHistory } from './history-cache';

const one = (
  request: number,
  invokedUs: number,
  endedUs: number | null,
  more: Partial<OperationView> = {},
): OperationView => ({
  client: 'c1/1',
  node: 'c1',
  kind: 'read',
  key: 0,
  values: [1],
  outcome: endedUs === null ? 'open' : 'ok',
  invokedUs,
  endedUs,
  request,
  effectUs: null,
  place: null,
  failing: false,
  misfit: false,
  ...more,
});

const answer = (atUs: number, operations: OperationView[], says = 'fine'): HistoryView => ({
  operations,
  sessions: [],
  keys: [0],
  atUs,
  verdict: says === 'fine' ? 'linearizable' : 'notLinearizable',
  says,
});

describe('what stays in sight when one goes back', () => {
  const misfit = one(3, 60, 70, { failing: true, misfit: true });
  const late = mergeHistory(
    EMPTY_CACHE,
    answer(100, [one(1, 10, 20), one(2, 30, 50), misfit], 'broken'),
    'run',
  );

  it('is what lies later, with the ends that were seen', () => {
    const back = mergeHistory(late, answer(40, [one(1, 10, 20), one(2, 30, null)]), 'run');
    expect(back.operations.map(({ request, endedUs, failing }) => [request, endedUs, failing])).toEqual([
      [1, 20, false],
      [2, 50, false],
      [3, 70, true],
    ]);
    expect(back.broken).toEqual({ says: 'broken', atUs: 70 });
  });

  it('is nothing of another run', () => {
    const other = mergeHistory(late, answer(40, [one(1, 10, 20)]), 'other');
    expect(other.operations.map(({ request }) => request)).toEqual([1]);
    expect(other.broken).toBeNull();
  });

  it('is not what should be there by now and is not', () => {
    const gone = mergeHistory(late, answer(100, [one(1, 10, 20)]), 'run');
    expect(gone.operations.map(({ request }) => request)).toEqual([1, 3]);
  });
});
