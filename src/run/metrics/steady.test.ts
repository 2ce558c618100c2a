import { expect, it } from 'vitest';
import { steadySums } from './steady';

const windows = Array.from({ length: 40 }, (_, i) => ({ fromUs: i * 1e5, toUs: (i + 1) * 1e5 }));
const stepAt30 = (before: number, after: number): number[] =>
  windows.map((_, i) => (i < 30 ? before : after));

it('a steady rate is read over 2.5 s, as on the cards', () => {
  const counts = windows.map((_, i) => [3, 5, 2, 6, 4][i % 5]);
  expect(steadySums(windows, 39, counts)).toMatchObject({ count: 100, base: 2_500_000 });
});

it.each([
  [4, 0],
  [4, 20],
  [40, 10],
])('a rate that goes from %i to %i in a window is right after 200 ms', (before, after) => {
  expect(steadySums(windows, 31, stepAt30(before, after))).toMatchObject({ count: 2 * after, base: 200_000 });
});

it('a ratio follows the end of its hits', () => {
  expect(steadySums(windows, 31, stepAt30(4, 0), stepAt30(4, 4))).toMatchObject({ count: 0, base: 8 });
});

it('a silence of few events is chance', () => {
  const rare = windows.map((_, i) => Number(i % 5 === 0 && i < 35));
  expect(steadySums(windows, 39, rare).base).toBe(2_500_000);
});
