// @quick
import { describe, expect, it } from 'vitest';
import type { Context } from '../node/contract';
import type { Input } from '../shared/input';
import { closeWindows, copyMetrics, createCatalog, createMetrics, registerMetric, setGauge } from './metrics';
import { gaugeMean, meanOver, totalsOf, windowsBetween } from './readings';
import { at, during, MS, SEC, tinyKind, tinyRun } from '../testing/tiny';

const gauge = { type: 'gauge', unit: '', help: '', better: 'less' } as const;
const metrics = {
  disk: { ...gauge, of: 'disk' },
  memory: { ...gauge, of: 'memory' },
  knowledge: { ...gauge, of: 'knowledge' },
  silent: gauge,
  sampled: gauge,
} as const;

/** The gauges of a node that sets them to 5 at 10 ms, and samples the time in the last one. */
function gaugesAt(ms: number, ...inputs: Input[]): number[] {
  const a = tinyKind({
    metrics,
    boot: (ctx: Context) => {
      if (ctx.nowUs === 0) ctx.setTimer('set', 10 * MS);
      return null;
    },
    onTimer: (ctx) => {
      for (const name of ['disk', 'memory', 'knowledge', 'silent']) ctx.gauge(name, 5);
    },
    sample: (sampling) => {
      sampling.gauge('sampled', sampling.nowUs / MS);
    },
  });
  return [...tinyRun({ nodes: { a }, links: [] }, inputs, ms).sim.world.metrics.gauges];
}

describe('[K-M7] a gauge of the disk, of memory, of knowledge, and one that says nothing', () => {
  it.each([
    ['before the node sets it', 5, [], [0, 0, 0, NaN, 0]],
    ['while the node is down', 30, [at(20, 'crash', 'a')], [5, 0, NaN, NaN, NaN]],
    ['after a restart', 50, [during(20, 40, 'crash', 'a')], [5, 0, NaN, NaN, 40]],
    ['in a pause', 260, [at(20, 'pause', 'a'), at(250, 'skew', 'a', 1)], [5, 5, 5, NaN, NaN]],
    ['after a pause', 50, [during(20, 40, 'pause', 'a')], [5, 5, 5, NaN, 40]],
    ['while the node runs', 260, [at(250, 'skew', 'a', 1)], [5, 5, 5, 5, 200]],
  ])('%s', (_when, ms, inputs, values) => {
    expect(gaugesAt(ms, ...inputs)).toEqual(values);
  });
});

describe('[K-M8] the mean of a gauge that was unknown', () => {
  const catalog = createCatalog();
  const index = registerMetric(catalog, 'age', gauge);

  it.each([30, 900])('leaves that time out, also in merged windows and copies, after %d s', (endSec) => {
    const measured = createMetrics(catalog, 0, 0);
    for (const [sec, value] of [
      [0, 2],
      [4.05, NaN],
      [24.05, 8],
      [28.1, NaN],
    ]) {
      const us = Math.round(sec * SEC);
      closeWindows(measured, us);
      setGauge(measured, index, value, us);
    }
    const nowUs = endSec * SEC + 30 * MS;
    closeWindows(measured, nowUs);
    const m = copyMetrics(measured);
    expect(totalsOf(m, nowUs).mean(index)).toBeCloseTo(5, 9);
    expect(totalsOf(m, nowUs).unknownUs(index)).toBe(nowUs - 8100 * MS);
    expect(gaugeMean(m, index, 0, nowUs, nowUs)).toBeCloseTo(5, 9);
    expect(meanOver(windowsBetween(m, 0, nowUs, nowUs), index)).toBeCloseTo(5, 9);
    expect(gaugeMean(m, index, 10 * SEC, 20 * SEC, nowUs)).toBeNaN();
    expect(meanOver(windowsBetween(m, 10 * SEC, 20 * SEC, nowUs), index)).toBeNaN();
  });
});
