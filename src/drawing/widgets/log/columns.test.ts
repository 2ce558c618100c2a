import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { MAX_NEIGHBOURS, cellWidthFor, columnsFor, isFold, type Column } from './columns';

const text = (columns: readonly Column[]): string =>
  columns.map((column) => (isFold(column) ? '…' : String(column.from))).join(' ');

it('short logs are shown whole, and long ones by their end', () => {
  expect(text(columnsFor({ last: 4, end: 4, keep: [2] }, 9))).toBe('1 2 3 4');
  expect(text(columnsFor({ last: 60, end: 60, keep: [59] }, 6))).toBe('… 56 57 58 59 60');
  expect(columnsFor({ last: 0, end: 0, keep: [1] }, 9)).toEqual([]);
});

it('the end of a short log stays in sight, with a fold between', () => {
  expect(text(columnsFor({ last: 60, end: 60, keep: [7] }, 9))).toBe('… 6 7 8 … 57 58 59 60');
  expect(text(columnsFor({ last: 60, end: 60, keep: [7] }, 3))).toBe('7 … 60');
});

it('columns that end earlier fold what is newer', () => {
  expect(text(columnsFor({ last: 60, end: 20, keep: [] }, 6))).toBe('… 17 18 19 20 …');
});

it('columns fit, follow each other without a hole, and show the end and all that is kept', async () => {
  const places = fc.array(fc.nat(300), { maxLength: 2 });
  await fc.assert(
    fc.property(
      fc.integer({ min: 1, max: 300 }),
      places,
      fc.integer({ min: 5, max: 14 }),
      (last, some, room) => {
        const keep = some.map((at) => 1 + (at % last));
        const columns = columnsFor({ last, end: last, keep }, room);
        const shown = columns.filter((column) => !isFold(column)).map(({ from }) => from);
        expect(columns.length).toBeLessThanOrEqual(room);
        expect(columns.slice(1).map(({ from }) => from)).toEqual(
          columns.slice(0, -1).map(({ to }) => to + 1),
        );
        expect(shown).toEqual(expect.arrayContaining([last, ...keep]));
        const isNear = (at: number): boolean =>
          at >= last - room || keep.some((one) => Math.abs(one - at) <= MAX_NEIGHBOURS);
        expect(shown.filter((at) => !isNear(at))).toEqual([]);
      },
    ),
    { seed: 1, numRuns: 500 },
  );
});

it('cells grow with their longest text', () => {
  expect(cellWidthFor(['x=3', 'no-op', 'x=12?', 'x=123'])).toBe(40);
  expect(cellWidthFor(['x=3', 'x=1234?'])).toBeGreaterThan(52);
});
