// @quick
import { describe, expect, it } from 'vitest';
import { createKeyReader, nextKey, type KeyPlan } from '.';

/** The first keys of a plan. The drawn ranks are 0, 1, 0, 2, 0, 1, … */
function keysBy(plan: Partial<KeyPlan>, count: number): { keys: number[]; draws: number } {
  const reader = createKeyReader();
  const whole: KeyPlan = { order: 'popularity', keys: 10, every: 4, scanKeys: 3, ...plan };
  let draws = 0;
  const rank = (): number => [0, 1, 0, 2][draws++ % 4];
  return { keys: Array.from({ length: count }, () => nextKey(reader, whole, rank)), draws };
}

describe('order of keys', () => {
  it('[KO1] by popularity the key is the rank', () => {
    expect(keysBy({}, 6).keys).toEqual([0, 1, 0, 2, 0, 1]);
  });

  it('[KO2] shifting: after so many reads the ranks belong to other keys, and after five moves to the first', () => {
    const { keys } = keysBy({ order: 'shifting' }, 24);
    expect(keys.slice(0, 8)).toEqual([0, 1, 0, 2, 4, 5, 4, 6]);
    expect(keys.slice(20)).toEqual(keys.slice(0, 4));
  });

  it('[KO3] scans: keys that come once, between reads by popularity', () => {
    const { keys, draws } = keysBy({ order: 'scans' }, 14);
    expect(keys).toEqual([0, 1, 0, 2, 10, 11, 12, 0, 1, 0, 2, 13, 14, 15]);
    expect(draws).toBe(8);
  });

  it('[KO4] a loop goes round without a draw', () => {
    expect(keysBy({ order: 'loop', keys: 3 }, 7)).toEqual({ keys: [0, 1, 2, 0, 1, 2, 0], draws: 0 });
  });
});
