/** Restores the chart zoom from a shared link, and provides it for new links. A moment is the decoded link. */
import type { Moment } from '../../../scenario/formats/links/moment';
import { create } from 'zustand';
import type { RunDescription } from '../../../protocol/messages';
import { useLab } from '../../state/run/store';
import { stepOf, type Range } from '../../../drawing/charts/time-axis';
import { useChartView } from './view';

export const useLinkZoom = create<{
  link: { range: Range; opened: RunDescription | null; us: number } | null;
}>(() => ({
  link: null,
}));

/** Adopts the link's zoom. Call this once the link's run is on screen. */
export function restoreLinkZoom({ chart, us }: Pick<Moment, 'chart' | 'us'>): void {
  const { opened } = useLab.getState();
  const isUsable = chart !== undefined && chart.fromUs < Math.min(us, chart.toUs);
  useLinkZoom.setState({
    link: isUsable ? { range: { fromUs: chart.fromUs, toUs: chart.toUs }, opened, us } : null,
  });
}

/** The user's zoom, or else the link's zoom while the playhead is still at the link's time. */
export function chosenRange(playheadUs: number): Range | null {
  const { link } = useLinkZoom.getState();
  const isAtLinkTime = link?.opened === useLab.getState().opened && link.us === playheadUs;
  return useChartView.getState().zoom ?? (isAtLinkTime ? link.range : null);
}

export function rangeForLink(playheadUs: number): Moment['chart'] {
  const range = chosenRange(playheadUs);
  return range ? { fromUs: range.fromUs, toUs: range.toUs, columnUs: stepOf(range) } : undefined;
}
