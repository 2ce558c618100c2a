import { useEffect } from 'react';
import { ChartPanel } from '../charts/chart-panel';
import { ChartFeed } from '../charts/feed';
import { useLab } from '../run/store';

/** The chart of the lab that a stop points at. */
export function GuideChart({ id }: { id: string }) {
  const spec = useLab(({ lab }) => lab?.charts.find((chart) => chart.id === id));
  useEffect(() => spec && new ChartFeed([spec]).start(), [spec]);
  return spec ? <ChartPanel spec={spec} first /> : null;
}
