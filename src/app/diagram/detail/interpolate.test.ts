import { expect, it } from 'vitest';
import { disc, group, ORIGIN } from '../../../drawing/widgets/marks';
import { interpolateMarks } from './interpolate';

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
