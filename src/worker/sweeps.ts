/**
 * The background job of a parameter sweep: simulates one run in time slices, and returns its numbers and chart lines.
 */
import type { ChartRange } from '../protocol/messages';
import { chartData, type ChartData } from '../run/metrics/charts';
import type { MeasuredRun } from '../run/metrics/signals';
import { allWindows } from '../run/metrics/whole-run';
import { figureValue, figuresOf } from '../run/shared/sweep/figures';
import { checkSweep, SLICE_EVENTS, Sweeper } from '../run/sweep/sweep';
import { builtIn } from '../scenario/model/parts';
import type { SignalScope } from '../scenario/lab/signals';
import { runInSlices } from './in-slices';
import type { JobFactory } from './jobs';
import { LONG_SLICE_MS } from './slices';

/** The chart series that show the range over all runs of a sweep. Ids and labels match those of the standard charts. */
const RANGE_SERIES = [
  { id: 'latency', label: 'p99', signal: 'p99Ms' },
  { id: 'throughput', label: 'ok', signal: 'ok' },
  { id: 'hit-ratio', label: 'hit ratio', signal: 'hitRatio' },
] as const;

/** Each point lies in the middle of its window. */
function signalLines(run: MeasuredRun, scope: SignalScope, range: ChartRange): ChartData[] {
  const windows = allWindows(run, scope, { windowUs: range.stepUs, originUs: 0 }, range);
  return RANGE_SERIES.map(({ id, label, signal }) => {
    const points = windows.flatMap((one) => [(one.fromUs + one.toUs) / 2e6, one[signal]]);
    return { id, lines: [{ label, colour: '', points: Float64Array.from(points), samples: -1 }] };
  });
}

export const sweep: JobFactory<'sweep'> = ({ charts, lines, ...plan }, options) => {
  checkSweep(builtIn, plan);
  const sweeper = new Sweeper(builtIn, plan, ['hash', 'invariants']);
  function* simulate(index: number) {
    const sweptRun = sweeper.begin(index);
    while (!sweptRun.goOn(SLICE_EVENTS)) yield;
    const { summary, refusals, signals } = sweptRun.result();
    const { model, sim, playheadUs } = sweptRun.run;
    return {
      figures: figuresOf(charts).map((figure) => figureValue(figure, summary)),
      ...(signals && { signals }),
      lines: lines.map(({ fromUs, toUs, stepUs }) => [
        ...charts.map((spec) =>
          chartData(model, sim.world.metrics, spec, fromUs, Math.min(toUs, playheadUs), stepUs),
        ),
        ...(plan.scope ? signalLines(sweptRun.run, plan.scope, { fromUs, toUs, stepUs }) : []),
      ]),
      refusals,
    };
  }
  return (index) => runInSlices(simulate(index), options, LONG_SLICE_MS);
};
