// @quick
import { describe, expect, it } from 'vitest';
import { createPool, freePermits, giveBack, joinLine, leaveLine, take, takePermit, tellNext } from './index';

describe('a pool of permits', () => {
  it('[BH1] has no more out than it has, and [BH3] refuses the rest', () => {
    const pool = createPool(2);
    expect([1, 2, 3].map((who) => take(pool, who))).toEqual([true, true, false]);
    expect(freePermits(pool)).toBe(0);
  });

  it('[BH2] gets back what was taken, to be taken again', () => {
    const pool = createPool(1);
    take(pool, 1);
    giveBack(pool);
    expect(take(pool, 2)).toBe(true);
    expect(pool.taken).toBe(1);
  });

  it('[BH4] tells the one who has waited longest, and the next when that one has gone', () => {
    const pool = createPool(1);
    take(pool, 1);
    for (const who of [2, 3, 4, 2]) joinLine(pool, who);
    expect(pool.line).toEqual([2, 3, 4]);
    const told: number[] = [];
    const tell = (who: number): boolean => told.push(who) > 0 && who !== 2;
    tellNext(pool, tell);
    expect(told).toEqual([]);
    giveBack(pool);
    tellNext(pool, tell);
    expect(told).toEqual([2, 3]);
    // The permit is free until the waiting call takes it, so a new call may be faster.
    expect([5, 3].map((who) => take(pool, who))).toEqual([true, false]);
    expect(pool.line).toEqual([3, 4]);
  });

  it('forgets who waits no more', () => {
    const pool = createPool(0);
    joinLine(pool, 1);
    expect([leaveLine(pool, 1), leaveLine(pool, 1)]).toEqual([true, false]);
  });

  it('[BH5] made smaller, gives nothing until fewer are out', () => {
    const pool = createPool(3);
    for (const who of [1, 2, 3]) take(pool, who);
    pool.size = 2;
    expect(freePermits(pool)).toBe(0);
    const taken = [1, 2].map((who) => {
      giveBack(pool);
      return take(pool, who);
    });
    expect(taken).toEqual([false, true]);
    expect(pool.taken).toBe(2);
  });

  it('[BH6] broken, lets in who has no permit', () => {
    const pool = createPool(1);
    take(pool, 1);
    joinLine(pool, 2);
    takePermit(pool, 2);
    expect(pool).toEqual({ size: 1, taken: 2, line: [] });
  });
});
