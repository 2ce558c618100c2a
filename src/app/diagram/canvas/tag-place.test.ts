import { expect, it } from 'vitest';
import type { Card, Line } from '../../../drawing/layout/types';
import { placeTag } from './tag-place';

function card(id: string, y: number): Card {
  return { id, nodes: [id], level: 'opened', x: 0, y, width: 400, height: 100 };
}

const placeAmong = (cards: Card[], lines: Line[] = []) =>
  placeTag({ cards: [card('b', 200), ...cards], lines, width: 400, height: 600 }, 'b', 'b crashes');

it('stands on the middle of the upper edge', () => {
  const { x = 0, y, width = 0 } = placeAmong([]) ?? {};
  expect([x + width / 2, y]).toEqual([200, -12]);
});

it('steps aside for a wire', () => {
  const [from, to] = [176, 200].map((y) => ({ x: 200, y }));
  const wire: Line = { ends: ['a', 'b'], curves: [{ from, controlA: from, controlB: to, to }] };
  expect(placeAmong([card('a', 76)], [wire])?.x).toBeGreaterThan(208);
});

it('takes the lower edge below a close card, and is left out between two', () => {
  expect(placeAmong([card('a', 92)])?.y).toBe(95);
  expect(placeAmong([card('a', 92), card('c', 308)])).toBeNull();
});
