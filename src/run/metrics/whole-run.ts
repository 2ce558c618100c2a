/** The signals of a whole run, for comparisons, sweeps and exports. */
import { PLAIN_GRID, type Grid, type SignalScope } from '../../scenario/lab/signals';
import { signalsIn, storedWindows, windowsOf, type MeasuredRun, type Signals, type Span } from './signals';

/** The run after its warm-up, as one window. */
export function wholeRunSignals(run: MeasuredRun, scope: SignalScope): Signals {
  const { warmUpUs } = run.sim.world.metrics;
  // In a long run the warm-up can end within a merged window.
  const first = storedWindows(run, warmUpUs).find(({ fromUs }) => fromUs >= warmUpUs);
  const fromUs = first?.fromUs ?? warmUpUs;
  return signalsIn(run, scope, [{ fromUs, toUs: Math.max(fromUs, run.playheadUs) }])[0];
}

/** The signals of each complete window in a range, by default the whole run. */
export function allWindows(
  run: MeasuredRun,
  scope: SignalScope,
  grid: Grid = PLAIN_GRID,
  range: Span = { fromUs: 0, toUs: run.playheadUs },
): Signals[] {
  const spans = windowsOf(run, grid, range).filter(({ toUs }) => toUs <= run.playheadUs);
  return signalsIn(run, scope, spans);
}
