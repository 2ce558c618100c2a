/** Reads the figure of a lesson step from a run. */
import type { Figure } from '../../scenario/lesson';
import { isSampled, measure } from '../metrics/measure';
import { metricsOf } from '../metrics/metrics-of';
import type { Session } from '../session';

/** The present value of some gauges together. */
export function gaugeOf(session: Session, pattern: string): number {
  return measure(session, 'last', metricsOf(session.model, pattern));
}

/**
 * Begins to read a figure at the playhead.
 * @returns a function that gives the figure up to the playhead. For `max` it is called as often as the gauge is looked at
 */
export function beginFigure(session: Session, { stat, metric }: Omit<Figure, 'says'>): () => number {
  const { model, sim, playheadUs: fromUs } = session;
  if (stat === 'broken') {
    const index = model.invariants.findIndex(({ id }) => id === metric);
    return () => Number(sim.world.invariants[index].brokenAtUs >= fromUs);
  }
  const names = metricsOf(model, metric);
  if (stat === 'max' && !isSampled(session, names)) {
    let most = -Infinity;
    return () => (most = Math.max(most, measure(session, 'last', names)));
  }
  if (stat !== 'count') return () => measure(session, stat, names, fromUs);
  // A difference of totals is exact, also when the press falls within a window of the metrics.
  const before = measure(session, stat, names);
  return () => Math.round(measure(session, stat, names) - before);
}
