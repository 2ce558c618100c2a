/** Every capacity page: its arithmetic is whole, and the run agrees with it. */
import { describe, expect, it } from 'vitest';
import {
  measurementQuery,
  computeEstimate,
  measuredMean,
  capacityRows,
  TOLERANCE,
} from '../app/views/capacity/estimate';
import { chartData } from '../run/metrics/charts';
import { labEntries, loadLab } from './index';
import { runFor } from './testing/runs';

const labs = await Promise.all(labEntries.map(async ({ id }) => ({ id, lab: await loadLab(id) })));
const planned = labs.flatMap(({ id, lab }) => (lab?.capacity ? [{ id, lab, capacity: lab.capacity }] : []));

describe.each(planned)('the paper of $id', ({ lab, capacity }) => {
  const rows = capacityRows(capacity);
  const values = computeEstimate(capacity);

  it('computes each row from rows above it', () => {
    expect(Object.keys(values)).toHaveLength(rows.length);
    expect(rows.filter(({ id }) => !(values[id] > 0))).toEqual([]);
    expect(lab.views).toContain('capacity');
  });

  it.each([10, 30])(
    'differs from the run at %i s by at most a tenth',
    (sec) => {
      const { model, sim } = runFor(lab, sec);
      const ask = measurementQuery(capacity, sec);
      const charts = ask?.specs.map((spec) =>
        chartData(model, sim.world.metrics, spec, ask.fromUs, ask.toUs, ask.stepUs),
      );
      expect(charts?.length).toBeGreaterThan(0);
      for (const row of rows.filter(({ measured }) => measured)) {
        const scaled = (measuredMean(row, charts ?? null) ?? 0) * values[capacity.scale];
        expect.soft(Math.abs(scaled / values[row.id] - 1), row.title).toBeLessThanOrEqual(TOLERANCE);
      }
    },
    60_000,
  );
});
