/** Checks the statements of a guide against a run. */
import { nodeOf } from '../../kernel/world';
import type { Fact } from '../../scenario/guide';
import { machinesOf } from '../cards/faces';
import { placeOf } from '../metrics/metrics-of';
import type { Session } from '../session';
import { viewOf } from '../metrics/view';

/** The figure that a fact is about, at the playhead. @throws Error when the run has no such metric */
export function figureFor(
  session: Session,
  { metric, stat, fromSec = 0 }: Extract<Fact, { metric: string }>,
): number {
  if (stat === 'now') return session.sim.world.metrics.gauges[placeOf(session.model, metric).index];
  const run = viewOf(session);
  if (stat === 'p50' || stat === 'p99') return run.quantile(metric, stat === 'p50' ? 0.5 : 0.99, fromSec);
  return run[stat](metric, fromSec);
}

/** Tells whether a fact holds at the playhead. @throws Error when the run lacks what the fact names */
export function holds(session: Session, fact: Fact): boolean {
  if ('isRight' in fact) return fact.isRight;
  if ('promise' in fact) return viewOf(session).held(fact.promise) === fact.held;
  if ('metric' in fact) {
    const figure = figureFor(session, fact);
    return figure >= (fact.atLeast ?? -Infinity) && figure <= (fact.atMost ?? Infinity);
  }
  const node = nodeOf(session.sim.world, fact.node);
  if (!node) throw new Error(`There is no node called ${fact.node}.`);
  if ('up' in fact) return node.up === fact.up;
  return machinesOf(session.sim, node).some(
    ({ id, mode }) => mode === fact.mode && id === (fact.machine ?? id),
  );
}
