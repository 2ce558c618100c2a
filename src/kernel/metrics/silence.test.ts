// @quick
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  closeWindows,
  createCatalog,
  createMetrics,
  observeValue,
  registerMetric,
  setGauge,
  widenForSilence,
} from './metrics';
import { valueAt } from './sparse';
import { SEC } from '../testing/tiny';

const MINUTE = 60 * SEC;
const HOUR = 60 * MINUTE;

const catalog = createCatalog();
const spec = { unit: '', help: '', better: 'neither' } as const;
const COUNTER = registerMetric(catalog, 'counter', { type: 'counter', ...spec });
const GAUGE = registerMetric(catalog, 'gauge', { type: 'gauge', ...spec });
const HISTOGRAM = registerMetric(catalog, 'histogram', { type: 'histogram', ...spec });

it('a long silence takes few windows, and leaves the same history', async () => {
  const afterGaps = (gapsUs: readonly number[], widens: boolean) => {
    const measured = createMetrics(catalog, 5 * SEC, 0);
    let [nowUs, closed] = [0, 0];
    for (const gapUs of gapsUs) {
      measured.counters[COUNTER]++;
      observeValue(measured, HISTOGRAM, 7);
      setGauge(measured, GAUGE, gapUs % 5, nowUs);
      for (nowUs += gapUs; measured.closesAtUs <= nowUs; closed++) {
        closeWindows(measured, measured.closesAtUs);
        if (widens) widenForSilence(measured, nowUs);
      }
    }
    const fast = measured.fast.map(({ fromUs, toUs, counters, gauges }) => [
      fromUs,
      toUs,
      valueAt(counters, COUNTER),
      valueAt(gauges, GAUGE).toFixed(6),
    ]);
    return { closed, history: [fast, measured.slow, measured.gaugeTotals[GAUGE]] };
  };
  await fc.assert(
    fc.property(
      fc.array(fc.integer({ min: 1, max: 30 * MINUTE }), { minLength: 1, maxLength: 3 }),
      (gaps) => {
        expect(afterGaps(gaps, true).history).toEqual(afterGaps(gaps, false).history);
      },
    ),
    { seed: 1, numRuns: 12 },
  );
  expect(afterGaps([12 * SEC, 25 * HOUR], true).closed).toBeLessThan(10_000);
});
