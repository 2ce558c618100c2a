/** The time range and cursor of the charts, shared by all of them. */
import { create } from 'zustand';
import { namedClips } from '../bands';
import type { Clip, Opened } from '../../../protocol/messages';
import { currentBranch } from '../../../run/history/log';
import { usePrefs } from '../../state/storage/prefs';
import { NONE, useLab } from '../../state/run/store';
import { whereAbouts } from '../feed';
import { liveRange } from './ranges';
import { stepOf, type Range } from '../time-axis';
import { lineKey, type ChartShot, type SpreadBand } from './shot';

interface ChartView {
  /** The range that the user has chosen. With null, the range follows the run. */
  zoom: Range | null;
  /** The time under the pointer. */
  cursorUs: number | null;
  /** The range that the user is selecting for a zoom. */
  drag: Range | null;
}

export const useChartView = create<ChartView>(() => ({ zoom: null, cursorUs: null, drag: null }));

/** A prepared run has one axis from its start to its end, and a name for some of its inputs, by their ids. */
export const useScript = create<{ range: Range | null; names: ReadonlyMap<string, string> | null }>(() => ({
  range: null,
  names: null,
}));

/** The clips of the run. A prepared run shows only those that it names. */
export function useNamedClips(): readonly Clip[] {
  const clips = useLab((state) => state.clips);
  const names = useScript((script) => script.names);
  return names ? namedClips(clips, names) : clips;
}

/** The latest shot of each chart. */
export const useShots = create<Readonly<Record<string, ChartShot>>>(() => ({}));

/** The ranges that contain nine of ten runs that differ only in their seed. */
interface Spreads {
  /** The run and the inputs from which the ranges were computed. They do not apply to any other run. */
  of: Opened | null;
  inputs: unknown;
  /** The ranges by the interval that each point covers, because values over short intervals spread more. */
  steps: ReadonlyMap<number, Readonly<Record<string, readonly SpreadBand[]>>>;
}

export const useSpreads = create<Spreads>(() => ({ of: null, inputs: null, steps: new Map() }));

/** The ranges to draw behind the lines of a chart. */
export function spreadsOf(chart: string, range: Range): readonly SpreadBand[] {
  const { of, inputs, steps } = useSpreads.getState();
  const { opened, log } = useLab.getState();
  const fits = of !== null && of === opened && log !== null && inputs === currentBranch(log).inputs;
  return (fits && steps.get(stepOf(range))?.[chart]) || NONE;
}

/** Clears all data of the previous run. */
export function clearCharts(): void {
  useShots.setState({}, true);
  useChartView.setState({ zoom: null, cursorUs: null, drag: null });
}

/** The time range that all charts should show. */
export function wantedRange(): Range {
  const { playheadUs, headUs } = whereAbouts();
  return (
    useChartView.getState().zoom ??
    useScript.getState().range ??
    liveRange(playheadUs, headUs, useLab.getState().speed)
  );
}

export function setCursor(us: number | null): void {
  if (useChartView.getState().cursorUs !== us) useChartView.setState({ cursorUs: us });
}

export function resetZoom(): void {
  useChartView.setState({ zoom: null, drag: null });
}

/** Hides or shows a line. The choice is stored. */
export function toggleLine(chart: string, label: string): void {
  const key = lineKey(chart, label);
  usePrefs.setState(({ hiddenLines }) => ({
    hiddenLines: hiddenLines.includes(key) ? hiddenLines.filter((one) => one !== key) : [...hiddenLines, key],
  }));
}
