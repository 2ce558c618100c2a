/** Reads the figure of a beat from a run. */
import { US_PER_S } from '../../kernel/time';
import type { Figure } from '../../scenario/beats';
import { metricsOf, placeOf } from '../metrics/metrics-of';
import type { Session } from '../session';
import { viewOf } from '../metrics/view';

function sum(values: readonly number[]): number {
  return values.reduce((all, value) => all + value, 0);
}

/** The present value of some gauges together. */
export function gaugeOf({ model, sim }: Session, pattern: string): number {
  return sum(metricsOf(model, pattern).map((name) => sim.world.metrics.gauges[placeOf(model, name).index]));
}

/**
 * Begins to read a figure at the playhead.
 * @returns a function that gives the figure up to the playhead. For `max` it is called as often as the gauge is looked at
 */
export function beginFigure(session: Session, { stat, metric }: Figure): () => number {
  const { model, sim, playheadUs: fromUs } = session;
  if (stat === 'broken') {
    const index = model.invariants.findIndex(({ id }) => id === metric);
    return () => Number(sim.world.invariants[index].brokenAtUs >= fromUs);
  }
  if (stat === 'last') return () => gaugeOf(session, metric);
  if (stat === 'max') {
    let most = -Infinity;
    return () => (most = Math.max(most, gaugeOf(session, metric)));
  }
  const names = metricsOf(model, metric);
  if (stat === 'count') {
    const total = (): number => sum(names.map((name) => viewOf(session).count(name, 0)));
    const before = total();
    return () => Math.round(total() - before);
  }
  return () => {
    const [view, fromSec] = [viewOf(session), fromUs / US_PER_S];
    const each = names.map((name) =>
      stat === 'mean' ? view.mean(name, fromSec) : view.quantile(name, 0.95, fromSec),
    );
    return sum(each) / each.length;
  };
}
