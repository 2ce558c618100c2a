/** View state that all charts share: zoom, cursor, and the bands that show the spread across seeds. */
import { create } from 'zustand';
import type { RunDescription } from '../../../protocol/messages';
import { currentBranch } from '../../../run/shared/log';
import { NONE, useLab } from '../../state/run/store';
import type { FixedAxes } from '../../../drawing/charts/axes';
import type { SpreadBand } from '../../../drawing/charts/lab-chart';
import type { Range } from '../../../drawing/charts/time-axis';

interface ChartView {
  /** The range that the user has chosen. With null, the range follows the run. */
  zoom: Range | null;
  /** The range that is frozen while a drag moves the playhead. */
  scrubbed: Range | null;
  /** The axes that stay while a request from a chart is followed. */
  held: { range: Range; axes: FixedAxes } | null;
  /** The range that the user is selecting for a zoom. */
  selected: Range | null;
  /** The time under the pointer, and the id of the chart that it is in. */
  cursor: { us: number; chart: string } | null;
  /** The range on screen, which the timeline shows brighter. */
  shown: Range | null;
}

export const useChartView = create<ChartView>(() => ({
  zoom: null,
  scrubbed: null,
  held: null,
  selected: null,
  cursor: null,
  shown: null,
}));

export function resetZoom(): void {
  useChartView.setState({ zoom: null, selected: null });
}

useLab.subscribe((state, before) => {
  if (state.opened !== before.opened) resetZoom();
});

/** The bands that contain 90 % of the runs that differ only in their seed. */
interface Spreads {
  /** The run and the inputs from which the bands were computed. They do not apply to any other run. */
  of: RunDescription | null;
  inputs: unknown;
  /** The bands by window length and then by chart id. Values over shorter windows vary more. */
  steps: ReadonlyMap<number, Readonly<Record<string, readonly SpreadBand[]>>>;
}

export const useSpreads = create<Spreads>(() => ({ of: null, inputs: null, steps: new Map() }));

/** The bands to draw behind the lines of a chart; none if they were computed for another run. */
export function spreadsOf(chart: string, stepUs: number): readonly SpreadBand[] {
  const { of, inputs, steps } = useSpreads.getState();
  const { opened, log } = useLab.getState();
  const isForThisRun = of !== null && of === opened && log !== null && inputs === currentBranch(log).inputs;
  return (isForThisRun && steps.get(stepUs)?.[chart]) || NONE;
}

export function showSpreads(spreads: Spreads): void {
  useSpreads.setState(spreads);
}
