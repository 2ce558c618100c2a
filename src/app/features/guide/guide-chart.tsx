import { useEffect } from 'react';
import { ChartPanel } from '../../charts/panel/chart-panel';
import { feedCharts } from '../../charts/panel/feed';
import { useLab } from '../../state/run/store';

/** The chart of the lab that a stop points at. */
export function GuideChart({ id }: { id: string }) {
  const spec = useLab(({ lab }) => lab?.charts.find((chart) => chart.id === id));
  useEffect(() => spec && feedCharts([spec]), [spec]);
  return spec ? <ChartPanel spec={spec} first /> : null;
}
