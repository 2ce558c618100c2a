// @quick
import { describe, expect, it } from 'vitest';
import { countUse, createSketch, estimate, hashOf } from './sketch';

describe('[CA24] the sketch of uses', () => {
  it('never says too little before it is halved, seldom too much, and 15 at most', () => {
    const sketch = createSketch(1000);
    const uses = (key: number): number => 1 + (key % 3);
    for (let key = 0; key < 2000; key++) {
      for (let i = 0; i < uses(key); i++) countUse(sketch, hashOf(key));
    }
    const errors = Array.from({ length: 2000 }, (_, key) => estimate(sketch, hashOf(key)) - uses(key));
    expect(Math.min(...errors)).toBe(0);
    expect(errors.filter((error) => error > 0).length).toBeLessThan(100);
    for (let i = 0; i < 40; i++) countUse(sketch, hashOf('a key in words'));
    expect(estimate(sketch, hashOf('a key in words'))).toBe(15);
  });

  it('forgets by half after ten uses for each place', () => {
    const sketch = createSketch(2);
    for (let i = 0; i < 8; i++) countUse(sketch, hashOf(1));
    for (let i = 0; i < 11; i++) countUse(sketch, hashOf(2));
    expect([1, 2].map((key) => estimate(sketch, hashOf(key)))).toEqual([8, 11]);
    countUse(sketch, hashOf(2));
    expect([1, 2].map((key) => estimate(sketch, hashOf(key)))).toEqual([4, 6]);
  });
});
