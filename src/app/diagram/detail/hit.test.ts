import { expect, it } from 'vitest';
import { box, disc, group, text } from '../../../drawing/widgets/marks';
import { nodeBoxes } from './hit';

const TILE = { x: 0, y: 0, width: 100, height: 60 };
const IDS = ['a1', 'a2', 'a3'];

it('a node is clicked on its shape, or on the tile with its name', () => {
  const marks = [
    { ...disc({ x: 20, y: 20 }, 10, { fill: 'acc' }), node: 'a1' },
    group('tile', { x: 200, y: 50 }, [box(TILE, 6, { fill: 'acc' }), text('a2', { x: 10, y: 12 })]),
    text('a3 is dead', { x: 0, y: 200 }),
    text('b1', { x: 0, y: 300 }),
  ];
  expect(Object.fromEntries(nodeBoxes(marks, IDS))).toEqual({
    a1: { x: 6, y: 6, width: 28, height: 28 },
    a2: { ...TILE, x: 200, y: 50 },
  });
});

it('a tile with two names belongs to neither', () => {
  const marks = [box(TILE, 6, { fill: 'acc' }), text('a1', { x: 10, y: 12 }), text('a2', { x: 10, y: 42 })];
  const [first, second] = nodeBoxes(marks, IDS).values();
  expect(first.y + first.height).toBeLessThan(second.y);
});
