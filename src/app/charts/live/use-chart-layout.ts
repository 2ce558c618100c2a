/** Computes the layout of a live chart, and staggers redraws during playback. */
import { useEffect, useMemo, useState } from 'react';
import { useLab } from '../../state/run/store';
import type { Chart, Frame } from '../../../drawing/charts/chart';
import { layoutChart, type Layout, type ChartStyle } from '../../../drawing/charts/layout';

export interface LaidOutChart {
  chart: Chart;
  frame: Frame;
  /** The size, font size and background of the chart. */
  look: ChartStyle;
  layout: Layout;
}

/** During playback each chart is redrawn this much later than the previous one, to keep animation frames short. */
const STAGGER_MS = 45;
const STAGGER_SLOTS = 4;
/**
 * While the time range stays the same, only the incomplete window changes, so all charts but the first redraw at this
 * longer interval.
 */
const SLOW_REDRAW_MS = 450;

export function useChartLayout(
  chart: Chart,
  frame: Frame,
  chartStyle: ChartStyle | null,
  chartIndex: number,
): LaidOutChart | null {
  const [deferred, setDeferred] = useState({ chart, frame, atMs: 0 });
  const isSameRange = deferred.frame.range.toUs === frame.range.toUs;
  const dueMs = chartIndex > 0 && isSameRange ? deferred.atMs + SLOW_REDRAW_MS : 0;
  const isDrawn = deferred.chart === chart;
  const isPlaying = useLab(({ life }) => life === 'running');
  useEffect(() => {
    if (isDrawn) return undefined;
    const waitMs = isPlaying
      ? Math.max((chartIndex % STAGGER_SLOTS) * STAGGER_MS, dueMs - performance.now())
      : 0;
    const timer = setTimeout(() => {
      setDeferred({ chart, frame, atMs: performance.now() });
    }, waitMs);
    return () => {
      clearTimeout(timer);
    };
  }, [chart, frame, chartIndex, dueMs, isDrawn, isPlaying]);
  return useMemo(
    () =>
      chartStyle && {
        ...deferred,
        look: chartStyle,
        layout: layoutChart(deferred.chart, deferred.frame, chartStyle),
      },
    [deferred, chartStyle],
  );
}
