import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { LOW, squares, stackFor, TALL } from './layout';

describe('the squares', () => {
  it('count one request each in a usual lab, and are larger where few ask', () => {
    expect(stackFor({ up: 10, down: 3 }, 8, TALL, false)).toEqual({ unit: 5, deep: 7, up: 1, down: 1 });
    expect(stackFor({ up: 5, down: 0 }, 20, TALL, false)).toEqual({ unit: 11, deep: 11, up: 1, down: 1 });
  });

  it('count several where many ask: the same above and below, unless the harm is something else', () => {
    expect(stackFor({ up: 3, down: 60 }, 8, TALL, false)).toMatchObject({ up: 5, down: 5 });
    expect(stackFor({ up: 60, down: 2 }, 8, TALL, true)).toMatchObject({ up: 5, down: 1 });
  });

  it('of a small harm are taller than those of many answers, and a larger harm sets the worth of both', () => {
    expect(stackFor({ up: 14, down: 2 }, 12, TALL, true)).toEqual({ unit: 4, deep: 11, up: 1, down: 1 });
    expect(stackFor({ up: 10, down: 20 }, 12, TALL, true)).toMatchObject({ up: 2, down: 2 });
  });

  it('all have room and can be seen, however much is counted', () => {
    const counts = fc.oneof(fc.nat(12), fc.nat(5_000));
    const pitches = fc.integer({ min: 1, max: 30 });
    fc.assert(
      fc.property(
        counts,
        counts,
        pitches,
        fc.constantFrom(TALL, LOW),
        fc.boolean(),
        (up, down, pitch, heights, isOwn) => {
          const stack = stackFor({ up, down }, pitch, heights, isOwn);
          expect(stack.unit).toBeGreaterThanOrEqual(4);
          expect(heights.axis - squares(up, stack.up) * stack.unit).toBeGreaterThanOrEqual(heights.top);
          expect(heights.axis + squares(down, stack.down) * stack.deep).toBeLessThanOrEqual(heights.bottom);
        },
      ),
    );
  });
});
