/**
 * The background job of a parameter sweep: simulates one run in time slices, and returns its numbers and chart lines.
 */
import type { ChartStretch } from '../protocol/messages';
import { chartData, type ChartData } from '../run/metrics/charts';
import type { MeasuredRun } from '../run/metrics/signals';
import { allWindows } from '../run/metrics/whole-run';
import { figureOf, figuresOf } from '../run/sweep/figures';
import { checkSweep, Sweeper } from '../run/sweep/sweep';
import { builtIn } from '../scenario/parts';
import type { SignalScope } from '../scenario/signals';
import { inSlices } from './in-slices';
import type { Opener } from './jobs';
import { LONG_SLICE_MS } from './slices';

/** Number of events between two checks of the clock. */
const SLICE_EVENTS = 5_000;

/** The chart series that show the range over all runs of a sweep. Ids and labels match those of the standard charts. */
const BANDED = [
  { id: 'latency', label: 'p99', signal: 'p99Ms' },
  { id: 'throughput', label: 'ok', signal: 'ok' },
  { id: 'hit-ratio', label: 'hit ratio', signal: 'hitRatio' },
] as const;

/** Each point lies in the middle of its window. */
function signalLines(run: MeasuredRun, scope: SignalScope, stretch: ChartStretch): ChartData[] {
  const windows = allWindows(run, scope, { windowUs: stretch.stepUs, originUs: 0 }, stretch);
  return BANDED.map(({ id, label, signal }) => {
    const points = windows.flatMap((one) => [(one.fromUs + one.toUs) / 2e6, one[signal]]);
    return { id, lines: [{ label, colour: '', points: Float64Array.from(points), samples: -1 }] };
  });
}

export const sweep: Opener<'sweep'> = ({ charts, lines, ...plan }, options) => {
  checkSweep(builtIn, plan);
  const sweeper = new Sweeper(builtIn, plan, ['hash', 'invariants']);
  function* make(place: number) {
    const underWay = sweeper.begin(place);
    while (!underWay.goOn(SLICE_EVENTS)) yield;
    const { summary, refusals, signals } = underWay.swept();
    const { model, sim, playheadUs } = underWay.run;
    return {
      figures: figuresOf(charts).map((figure) => figureOf(figure, summary)),
      ...(signals && { signals }),
      lines: lines.map(({ fromUs, toUs, stepUs }) => [
        ...charts.map((spec) =>
          chartData(model, sim.world.metrics, spec, fromUs, Math.min(toUs, playheadUs), stepUs),
        ),
        ...(plan.scope ? signalLines(underWay.run, plan.scope, { fromUs, toUs, stepUs }) : []),
      ]),
      refusals,
    };
  }
  return (place) => inSlices(make(place), options, LONG_SLICE_MS);
};
