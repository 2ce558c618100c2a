import { describe, expect, it } from 'vitest';
import { labEntries, loadLab } from '../../../labs/index';
import type { ChartSpec } from '../../../scenario/types';
import { figureLane, figureOf, hurts, inLargerUnit, laneAt, RESPONSE_TIME, timeLane, topOf } from './lanes';

const line = (label: string, ...points: number[]) => ({
  label,
  colour: '',
  points: Float64Array.from(points),
  samples: -1,
});

describe('the lab’s own figure', () => {
  it('is the one that the lab names, and not the response time', async () => {
    for (const { id } of labEntries) {
      const lab = await loadLab(id);
      if (lab?.figure === false) continue;
      const figure = lab && figureOf(lab);
      expect(figure?.series, id).toHaveLength(1);
      expect(figure?.series[0]?.metric, id).not.toBe('responseTimeMs');
      const named =
        typeof lab?.figure !== 'object' ? lab?.figure : 'chart' in lab.figure ? lab.figure.chart : 'figure';
      if (named !== undefined) expect(figure?.id, id).toBe(named);
    }
  });

  it('is the first chart that is neither of times nor of rates, if the lab names none', () => {
    const chart = (id: string, unit: string): ChartSpec => ({ ...RESPONSE_TIME, id, unit });
    const charts = [chart('a', 'ms'), chart('b', '/s'), chart('c', ''), chart('d', 'keys')];
    expect(figureOf({ charts })?.id).toBe('c');
    expect(figureOf({ charts, figure: 'd' })?.id).toBe('d');
    expect(figureOf({ charts: charts.slice(0, 2) })?.id).toBe('b');
    expect(figureOf({ charts: [] })).toBeNull();
  });

  it('is that of the node with the most, or with the least where that is what counts', () => {
    const lines = [line('s1', 1, 4, 2, NaN, 3, 2), line('s2', 1, 6, 2, 3, 3, 2)];
    const spec = (stat: 'highest' | 'lowest'): ChartSpec => ({
      ...RESPONSE_TIME,
      unit: '',
      series: [{ label: '', metric: 'load', of: 'servers', stat }],
    });
    const most = figureLane(spec('highest'), { id: '', lines });
    expect(most.line).toEqual([
      { sec: 1, value: 6 },
      { sec: 2, value: 3 },
      { sec: 3, value: 2 },
    ]);
    expect([most.top, most.steps]).toEqual([6, true]);
    expect(figureLane(spec('lowest'), { id: '', lines }).line[0]).toEqual({ sec: 1, value: 4 });
  });
});

describe('the lane of the response time', () => {
  it('has the median as its line and the slowest as its edge', () => {
    const lane = timeLane({ id: '', lines: [line('p50', 1, 90, 2, 95), line('p99', 1, 250, 2, 400)] });
    expect([lane.line.length, lane.edge.length, lane.top]).toEqual([2, 2, 400]);
    expect(laneAt(lane.edge, 1.9)?.value).toBe(250);
    expect(laneAt(lane.edge, 2)?.value).toBe(400);
  });

  it('says nothing where nothing was measured', () => {
    expect(laneAt([], 3)).toBeNull();
    expect(laneAt([{ sec: 1, value: NaN }], 3)).toBeNull();
  });

  it('hurts when it has grown since the last fault', () => {
    const points = [100, 110, 90, 130, 400, 120].map((value, i) => ({ sec: i + 1, value }));
    expect([4, 5, 6].map((sec) => hurts(points, sec, [3]))).toEqual([false, true, false]);
    expect(hurts(points, 5, [])).toBe(false);
    expect(hurts(points, 5, [6])).toBe(false);
    // Nobody knows what was usual.
    expect(hurts(points, 5, [0.5])).toBe(false);
  });
});

it('a lane has a round top, and a flat line stays below it', () => {
  const top = (...values: number[]) =>
    topOf(timeLane({ id: '', lines: [line('p50', ...values.flatMap((value, i) => [i, value]))] }));
  expect([top(10, 130), top(90, 95), top(0, 0), top(5, 2100)]).toEqual([150, 200, 0, 3000]);
  expect(inLargerUnit(13_400, 'ms')).toEqual({ value: 13.4, unit: 's' });
  expect(inLargerUnit(700, 'min')).toEqual({ value: 0.7, unit: 'min' });
});
