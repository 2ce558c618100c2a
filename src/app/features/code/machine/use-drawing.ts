/** Lays out a machine for a strip. */
import { useMemo } from 'react';
import type { ChartEdge, StateChart } from '../../../../protocol/messages';
import { excerptsOf, fitStrip, fitView } from '../../../views/statechart/fit';
import type { ChartLayout } from '../../../views/statechart/layout';
import { useMeasure } from '../../../views/statechart/use-measure';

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
  const excerpt = useMemo(() => {
    for (const part of isTooLarge ? excerptsOf(chart, state, taken) : []) {
      const layout = fitStrip(part, width, hasCounts, measure);
      if (layout) return layout;
    }
    return null;
  }, [isTooLarge, chart, state, taken, width, hasCounts, measure]);
  const layout = whole ?? expanded ?? excerpt;
  return layout && { layout, isTooLarge };
}
