/** Computes the time range that the timeline covers, and how many branches it draws. */
import { create } from 'zustand';
import { useForecast } from '../../state/run/forecast';
import { rerunSelectors, useLab, type LabState } from '../../state/run/store';
import { forecastRange } from '../../../drawing/charts/ranges';
import { rangeOf } from '../../../drawing/charts/slider-range';

const MIN_FOCUS_US = 1_000_000;

type Focus = { untilUs: number; flag?: { atUs: number; text: string } } | null;

/** For an exercise: the part of the run that the timeline should cover, and an optional flagged time in it. */
export const useTimelineFocus = create<{ focus: Focus }>(() => ({ focus: null }));

// `timelineRange` is a selector of the lab store but also reads these stores.
for (const store of [useTimelineFocus, useForecast]) store.subscribe(rerunSelectors);

/** The range from 0 to after the longest branch, every clip of the current one, and a forecast. */
export function timelineRange({ headUs, log, clips }: Pick<LabState, 'headUs' | 'log' | 'clips'>): number {
  const heads = (log?.branches ?? []).map((branch) => branch.headUs);
  const ends = clips.map(({ input, endsAtUs }) => endsAtUs ?? input.atUs);
  const { focus } = useTimelineFocus.getState();
  if (focus) return rangeOf(Math.max(headUs, ...heads), Math.max(MIN_FOCUS_US, focus.untilUs * 1.04));
  const forecastUs = useForecast.getState().held ? forecastRange(useLab.getState().position.us).toUs : 0;
  return rangeOf(Math.max(headUs, forecastUs, ...heads, ...ends));
}

/** The maximum number of branches drawn below the timeline. The branch list shows all of them. */
export const MAX_BRANCHES_SHOWN = 3;

export function focusTimeline(focus: Focus): void {
  useTimelineFocus.setState({ focus });
}
