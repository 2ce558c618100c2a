import { describe, expect, it } from 'vitest';
import { boundsOf, boxAround, overlapArea } from './geometry';

const left = boxAround({ x: 0, y: 0 }, 80, 40);
const below = boxAround({ x: 150, y: 150 }, 80, 40);

describe('boxes', () => {
  it('share what they share, and more with a margin', () => {
    expect(overlapArea({ x: 0, y: 0, w: 10, h: 10 }, { x: 8, y: 6, w: 10, h: 10 })).toBe(8);
    expect(overlapArea({ x: 0, y: 0, w: 10, h: 10 }, { x: 10, y: 0, w: 10, h: 10 })).toBe(0);
    expect(overlapArea({ x: 0, y: 0, w: 10, h: 10 }, { x: 11, y: 0, w: 10, h: 10 }, 3)).toBeGreaterThan(0);
    expect(boundsOf([left, below])).toEqual({ x: -40, y: -20, w: 230, h: 190 });
  });
});
