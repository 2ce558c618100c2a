/** A log that has no room for all its entries says so: those drawn and the counts of the rest add up. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { flattenMarks, type Mark } from '../marks';
import type { Entry, List, Rows } from './cell';
import { drawer } from './draw';

const textsOf = (marks: readonly Mark[]): string[] =>
  flattenMarks(marks).flatMap((mark) => (mark.is === 'text' ? mark.text : []));
const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

function entriesOf(length: number, followed: number): Entry[] {
  return Array.from({ length }, (_, i) => ({
    at: 50 + i,
    text: `e${i}`,
    state: 'settled',
    isFollowed: i === followed,
  }));
}

const log = { length: fc.integer({ min: 1, max: 40 }), followed: fc.integer({ min: -10, max: 39 }) };

it('the rows of a list and its “more” add up to its total', async () => {
  const input = fc.record({
    ...log,
    unlisted: fc.oneof(fc.constant(0), fc.nat(500)),
    shows: fc.constantFrom('oldest', 'newest'),
    most: fc.option(fc.integer({ min: 1, max: 6 }), { nil: undefined }),
    name: fc.constantFrom('payments', undefined),
    width: fc.integer({ min: 170, max: 500 }),
    height: fc.integer({ min: 36, max: 500 }),
  });
  await fc.assert(
    fc.property(input, ({ length, followed, unlisted, width, height, ...options }) => {
      const entries = entriesOf(length, followed);
      const list: List = { is: 'log', form: 'list', entries, total: length + unlisted, ...options };
      const texts = textsOf(drawer.draw(list, { width, height, nowUs: 0, alike: [list] }));
      const counts = texts.map((text) =>
        text.startsWith('e') ? 1 : Number(/^(\d+) more$/.exec(text)?.[1] ?? 0),
      );
      expect(sum(counts)).toBe(length + unlisted);
    }),
    { seed: 77, numRuns: 500 },
  );
});

it('a row counts all entries that it leaves out after its first, and has an ellipsis for those before', async () => {
  const input = fc.record({
    ...log,
    until: fc.option(fc.integer({ min: 50, max: 90 }), { nil: undefined }),
    width: fc.integer({ min: 200, max: 900 }),
  });
  await fc.assert(
    fc.property(input, ({ length, followed, until, width }) => {
      const rows: Rows = { is: 'log', form: 'row', rows: [{ entries: entriesOf(length, followed) }], until };
      const texts = textsOf(drawer.draw(rows, { width, height: 80, nowUs: 0, alike: [rows] }));
      const drawn = texts.filter((text) => text.startsWith('e'));
      const before = Number(drawn[0].slice(1));
      expect(before + drawn.length + sum(texts.map((text) => Number(text) || 0))).toBe(length);
      expect(texts.includes('…')).toBe(before > 0);
    }),
    { seed: 77, numRuns: 500 },
  );
});

it('a low list shows both steps of the followed example before any other entry', () => {
  const list: List = {
    is: 'log',
    form: 'list',
    entries: entriesOf(5, -1),
    levels: [0.2, 0.8],
    above: { text: 'order 7', state: 'settled' },
    below: { text: 'order 7 again', state: 'settled' },
  };
  const texts = textsOf(drawer.draw(list, { width: 330, height: 68, nowUs: 0, alike: [list] }));
  expect(texts.toSorted()).toEqual(['order 7', 'order 7 again']);
});
