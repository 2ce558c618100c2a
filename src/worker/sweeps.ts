/** Runs of sweeps in a worker. Each run is made in short slices, so that the worker keeps answering. */
import { chartData } from '../run/metrics/charts';
import { figureOf, figuresOf } from '../run/sweep/figures';
import { checkSweep, Sweeper } from '../run/sweep/sweep';
import { builtIn } from '../scenario/parts';
import { inSlices } from './in-slices';
import type { Opener } from './jobs';
import { LONG_SLICE_MS } from './slices';

/** Number of events between two checks of the clock. */
const SLICE_EVENTS = 5_000;

export const sweep: Opener<'sweep'> = ({ charts, lines, ...plan }, options) => {
  checkSweep(builtIn, plan);
  const sweeper = new Sweeper(builtIn, plan, ['hash', 'invariants']);
  function* make(place: number) {
    const underWay = sweeper.begin(place);
    while (!underWay.goOn(SLICE_EVENTS)) yield;
    const { summary, refusals } = underWay.swept();
    const { model, sim, playheadUs } = underWay.run;
    return {
      figures: figuresOf(charts).map((figure) => figureOf(figure, summary)),
      lines: lines.map(({ fromUs, toUs, stepUs }) =>
        charts.map((spec) =>
          chartData(model, sim.world.metrics, spec, fromUs, Math.min(toUs, playheadUs), stepUs),
        ),
      ),
      refusals,
    };
  }
  return (place) => inSlices(make(place), options, LONG_SLICE_MS);
};
