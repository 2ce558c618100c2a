/** Computes the layout of a live chart. All charts of a row are drawn in one render, so they show one moment. */
import { useMemo } from 'react';
import type { Chart, Frame } from '../../../drawing/charts/chart';
import { layoutChart, type Layout, type ChartStyle } from '../../../drawing/charts/layout';

export interface LaidOutChart {
  chart: Chart;
  frame: Frame;
  /** The size, font size and background of the chart. */
  look: ChartStyle;
  layout: Layout;
}

export function useChartLayout(chart: Chart, frame: Frame, look: ChartStyle | null): LaidOutChart | null {
  return useMemo(
    () => look && { chart, frame, look, layout: layoutChart(chart, frame, look) },
    [chart, frame, look],
  );
}
