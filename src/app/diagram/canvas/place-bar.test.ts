import { describe, expect, it } from 'vitest';
import { boxesOverlap, type Box } from '../../../drawing/geometry';
import { BAR_GAP, placeBar, type BarSurroundings } from './place-bar';

const BAR = { width: 400, height: 36 };
const CARD = { x: 500, y: 300, width: 200, height: 80 };
const ALONE: BarSurroundings = {
  window: { width: 1280, height: 720 },
  target: CARD,
  pointer: null,
  essential: [],
  important: [],
  others: [],
};

function gapBetween(a: Box, b: Box): number {
  return Math.max(a.x - b.x - b.width, b.x - a.x - a.width, a.y - b.y - b.height, b.y - a.y - a.height);
}

describe('the action bar', () => {
  it.each([
    [1440, 900, BAR],
    [1280, 720, { width: 600, height: 110 }],
    [375, 812, { width: 363, height: 84 }],
  ])(
    'adjoins any card in a window of %i×%i, and leaves its name and the pointer free',
    (width, height, size) => {
      const shares = [0, 0.13, 0.5, 0.9, 1];
      for (const [w, h] of [24, 130, 360].flatMap((one) => [24, 90, 480].map((other) => [one, other]))) {
        for (const [across, down] of shares.flatMap((one) => shares.map((other) => [one, other]))) {
          const target = { x: across * (width - w), y: down * (height - h), width: w, height: h };
          const name = { ...target, width: Math.min(w, 120), height: 24 };
          const pointer = { x: target.x + down * w, y: target.y + across * h };
          const bar = placeBar(size, {
            ...ALONE,
            window: { width, height },
            target,
            pointer,
            essential: [name],
          });
          const where = JSON.stringify(target);
          expect(gapBetween(bar, target), where).toBeLessThanOrEqual(BAR_GAP + 1);
          expect(
            Math.min(bar.x, bar.y, width - bar.x - bar.width, height - bar.y - bar.height),
          ).toBeGreaterThan(0);
          expect(boxesOverlap(bar, name), where).toBe(false);
          expect(boxesOverlap(bar, { ...pointer, width: 1, height: 1 }), where).toBe(false);
        }
      }
    },
  );

  it('takes the free side, and covers a card before it covers a control', () => {
    const [above, below] = [0, 384].map((y) => ({ x: 0, y, width: 1280, height: 296 }));
    const beside = [0, 704].map((x) => ({ x, y: 296, width: 496, height: 88 }));
    const free = placeBar(BAR, { ...ALONE, others: [below, ...beside] });
    expect([CARD, below, ...beside].some((box) => boxesOverlap(free, box))).toBe(false);
    const crowded = placeBar(BAR, {
      ...ALONE,
      essential: [CARD],
      important: [above, ...beside],
      others: [below],
    });
    expect(crowded.y).toBeGreaterThan(CARD.y + CARD.height);
  });

  it('stays where it is when a label changes its width', () => {
    const { x, y } = placeBar(BAR, ALONE);
    expect(placeBar({ ...BAR, width: 440 }, { ...ALONE, previous: { x, y } })).toMatchObject({ x, y });
  });

  it('stays in the window when its card is scrolled away', () => {
    expect(placeBar(BAR, { ...ALONE, target: { ...CARD, y: -900 } }).y).toBe(BAR_GAP);
  });
});
