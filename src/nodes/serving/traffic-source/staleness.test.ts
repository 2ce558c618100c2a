/** Stale reads are only counted when answers have versions. */
import { describe, expect, it } from 'vitest';
import { loadLab } from '../../../labs/index';
import { runFor } from '../../../labs/testing/runs';
import { runViewOf } from '../../../run/metrics/view';
import { loadAllParts } from '../../../scenario/model/parts';

await loadAllParts();

async function countsOf(id: string): Promise<Record<string, number>> {
  const lab = await loadLab(id);
  if (!lab) throw new Error(`There is no lab called ${id}.`);
  const view = runViewOf(runFor(lab, 12));
  const names = ['requests.completed', 'reads', 'staleReads'];
  return Object.fromEntries(names.map((name) => [name, view.count(name)]));
}

describe('a source of traffic', () => {
  it.each(['rate-limiting', 'tail-latency', 'saga'])(
    'counts reads without a version, and does not judge them: %s',
    async (id) => {
      const { reads, staleReads } = await countsOf(id);
      expect(reads).toBeGreaterThan(20);
      expect(staleReads).toBe(0);
    },
  );

  it('counts no read where answers have no data', async () => {
    const { 'requests.completed': answered, ...judged } = await countsOf('load-balancing');
    expect(answered).toBeGreaterThan(20);
    expect(judged).toEqual({ reads: 0, staleReads: 0 });
  });

  it('judges answers with one', async () => {
    const { reads, staleReads } = await countsOf('replication');
    expect(reads).toBeGreaterThan(100);
    expect(staleReads).toBeGreaterThan(0);
    expect(staleReads).toBeLessThan(reads / 4);
  });
});
