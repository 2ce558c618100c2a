import { describe, expect, it } from 'vitest';
import { US_PER_S } from '../../kernel/time';
import { openLab } from '../../labs/testing/open-lab';
import { runFor } from '../../labs/testing/runs';
import { askedColumns } from './asked-columns';

const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);

describe('requests in columns', () => {
  it('a crash shows in the columns in which its victims were asked', async () => {
    const { lab } = await openLab('load-balancing');
    const { sim, playheadUs } = runFor(lab, 12, { inputs: ['6s crash s2'] });
    const columns = askedColumns(
      sim.world.metrics,
      { fromUs: 5 * US_PER_S, toUs: 24 * US_PER_S },
      200_000,
      playheadUs,
    );
    expect([columns.fromUs, columns.columnUs]).toEqual([5 * US_PER_S, 200_000]);
    // The column of this very moment has begun.
    expect(columns.asked).toHaveLength(36);
    const lost = columns.givenUp.flatMap((count, i) => (count > 0 ? [5 + i / 5] : []));
    expect([Math.min(...lost), Math.max(...lost), sum(columns.givenUp)]).toEqual([5.4, 7.2, 16]);
  });

  it('columns are as wide as the windows where those are wider, and hold each request once', async () => {
    const { lab } = await openLab('load-balancing');
    const { sim, playheadUs } = runFor(lab, 100);
    const { metrics } = sim.world;
    const recent = askedColumns(
      metrics,
      { fromUs: 76 * US_PER_S, toUs: 100 * US_PER_S },
      300_000,
      playheadUs,
    );
    expect(recent.columnUs).toBe(300_000);
    const early = askedColumns(metrics, { fromUs: 0, toUs: 24 * US_PER_S }, 300_000, playheadUs);
    expect(early.columnUs).toBe(1_000_000);
    expect(early.asked).toHaveLength(24);
    expect(Math.min(...early.asked)).toBeGreaterThan(20);
    const whole = askedColumns(metrics, { fromUs: 0, toUs: playheadUs + 1 }, 10 * US_PER_S, playheadUs);
    expect(sum(whole.asked)).toBe(sim.world.requests);
  });
});
