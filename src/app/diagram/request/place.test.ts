import { expect, it } from 'vitest';
import { gapBetween } from '../canvas/scale-place';
import { inflateBox, unionOfBoxes } from '../../../drawing/layout/boxes';
import { isUncovered, placeButton } from './place';

const room = { x: 0, y: 0, width: 600, height: 300 };

it.each([0, 100, 220])('touches a card at y = %i, stays in the view, and covers nothing', (y) => {
  const card = { x: 0, y, width: 120, height: 80 };
  const obstacles = [inflateBox(card, -7), { ...card, y: y + 90 }, { ...room, x: 190 }];
  const button = placeButton({ room, card, obstacles, avoided: [] });
  expect(gapBetween(button, card)).toBe(0);
  expect(unionOfBoxes(room, button)).toEqual(room);
  expect(isUncovered(button, obstacles)).toBe(true);
});
