/** Lays out a machine for a strip. */
import { useMemo } from 'react';
import type { ChartEdge, StateChart } from '../../../../protocol/messages';
import { excerptsOf, fitStrip, fitView } from '../../../../drawing/views/statechart/fit';
import type { Measure } from '../../../../drawing/views/statechart/labels';
import type { ChartLayout } from '../../../../drawing/views/statechart/layout';
import { useMeasure } from '../../../views/statechart/use-measure';

/** A running machine returns to the same states again and again, so each excerpt is laid out once. */
function cachedExcerpts(chart: StateChart, width: number, hasCounts: boolean, measure: Measure) {
  const layouts = new Map<string, ChartLayout | null>();
  return (state: string, taken: ChartEdge | null): ChartLayout | null => {
    const key = `${state} ${taken?.from}`;
    if (!layouts.has(key)) {
      let layout: ChartLayout | null = null;
      for (const part of excerptsOf(chart, state, taken))
        layout ??= fitStrip(part, width, hasCounts, measure);
      layouts.set(key, layout);
    }
    return layouts.get(key) ?? null;
  };
}

/** The whole chart if it fits. Otherwise the largest excerpt around the state that fits, or the whole at full height. */
export function useDrawing(
  chart: StateChart,
  width: number,
  hasCounts: boolean,
  state: string,
  taken: ChartEdge | null,
  isExpanded: boolean,
): { layout: ChartLayout; isTooLarge: boolean } | null {
  const measure = useMeasure();
  const whole = useMemo(
    () => (width > 0 ? fitStrip(chart, width, hasCounts, measure) : null),
    [chart, width, hasCounts, measure],
  );
  const isTooLarge = width > 0 && whole === null;
  const expanded = useMemo(
    () => (isTooLarge && isExpanded ? fitView(chart, width, hasCounts, measure) : null),
    [isTooLarge, isExpanded, chart, width, hasCounts, measure],
  );
  const excerptAround = useMemo(
    () => cachedExcerpts(chart, width, hasCounts, measure),
    [chart, width, hasCounts, measure],
  );
  const excerpt = isTooLarge && !expanded ? excerptAround(state, taken) : null;
  const layout = whole ?? expanded ?? excerpt;
  return layout && { layout, isTooLarge };
}
