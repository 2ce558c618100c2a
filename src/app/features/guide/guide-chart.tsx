/** The chart of a guide's slide, for the top of the chart column. */
import type { ReactNode } from 'react';
import { isOutage } from '../../../scenario/formats/guides/guide';
import { SingleChart } from '../../charts/live/single-chart';
import { useGuide } from '../../state/guide';
import { OutageChart } from '../outage/chart';

export function GuideChart({ id }: { id: string }): ReactNode {
  const guide = useGuide((state) => state.guide);
  return guide && isOutage(guide) ? <OutageChart guide={guide} id={id} /> : <SingleChart id={id} />;
}
