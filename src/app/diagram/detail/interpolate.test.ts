import { expect, it } from 'vitest';
import { disc, group, ORIGIN, text, type Mark } from '../../../drawing/widgets/marks';
import { flawsOfMarks } from '../../../drawing/widgets/testing/flaws';
import { glideStart, interpolateMarks } from './interpolate';

const dot = [disc(ORIGIN, 3, { fill: 'acc' })];
const at = (key: string, x: number, marks = dot) => group(key, { x, y: 0 }, marks);

it('moves a group from where it was, also inside another, and puts a new one in its place at once', () => {
  const before = [at('a', 0), group('outer', ORIGIN, [at('b', 10)])];
  const after = [at('new', 7), at('a', 100), group('outer', ORIGIN, [at('b', 50)])];
  expect(interpolateMarks(before, after, 0.25)).toEqual([
    at('new', 7),
    at('a', 25),
    group('outer', ORIGIN, [at('b', 20)]),
  ]);
  expect(interpolateMarks(before, after, 1)).toBe(after);
});

it('tells by the same list that nothing moves', () => {
  const after = [at('a', 5), ...dot];
  expect(interpolateMarks([at('a', 5)], after, 0.5)).toBe(after);
});

/** Labelled tiles in rows of two. A space is a free place. */
function tiles(order: string): Mark[] {
  return order
    .split('')
    .flatMap((key, i) =>
      key === ' '
        ? []
        : group(key, { x: 50 * (i % 2), y: 10 + 20 * Math.floor(i / 2) }, [text(`key ${key}`, ORIGIN)]),
    );
}

function ordersOf(keys: string): string[] {
  if (keys === '') return [''];
  return keys.split('').flatMap((key) => ordersOf(keys.replace(key, '')).map((rest) => key + rest));
}

it('covers no text in any frame, however tiles are reordered, added and removed', () => {
  const flaws = ordersOf('abcx ').flatMap((order) => {
    const after = tiles(order);
    const start = glideStart(tiles('abcd'), after);
    return [0, 0.2, 0.4, 0.6, 0.8].flatMap((progress) =>
      flawsOfMarks(interpolateMarks(start, after, progress), { width: 100, height: 60 }),
    );
  });
  expect(flaws).toEqual([]);
});

it('lets tiles glide together into free space, and dots pass each other', () => {
  expect(glideStart(tiles('a b'), tiles('  a b'))).toEqual(tiles('a b'));
  const before = [at('a', 0), at('b', 10)];
  expect(glideStart(before, [at('a', 10), at('b', 0)])).toEqual(before);
});
