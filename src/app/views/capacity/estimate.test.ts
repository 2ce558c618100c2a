import { expect, it } from 'vitest';
import type { Capacity } from '../../../scenario/lab/capacity';
import { computeEstimate, formulaOf, parseEstimate } from './estimate';

it('a typed number replaces its row, and the rows below follow', () => {
  const rows = [
    { id: 'a', title: 'A', is: 10 },
    { id: 'b', title: 'B', is: { times: ['a', 3], over: [4], roundsUp: true } },
    { id: 'c', title: 'C', is: { sum: ['a', 'b'] } },
  ] as const;
  const capacity: Capacity = { scale: 'a', note: '', steps: [{ title: '', rows }] };
  expect(computeEstimate(capacity)).toEqual({ a: 10, b: 8, c: 18 });
  expect(computeEstimate(capacity, { a: 4 })).toEqual({ a: 4, b: 3, c: 7 });
  expect(computeEstimate(capacity, { b: 1 })).toEqual({ a: 10, b: 1, c: 11 });
  expect(rows.map((row) => formulaOf(capacity, row))).toEqual(['', 'A × 3 ÷ 4', 'A + B']);
});

it('reads numbers as people write them, and has a sentence for all else', () => {
  expect(['50M', ' 1,000 ', '2.5 k', '2,5', '.5'].map(parseEstimate)).toEqual([
    50_000_000, 1000, 2500, 2.5, 0.5,
  ]);
  for (const text of ['', '0', '-1', 'many', './', 'k', '1e999', '9'.repeat(20)])
    expect(parseEstimate(text), text).toMatch(/^Type a number .*\.$/);
});
