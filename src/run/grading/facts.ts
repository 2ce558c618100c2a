/** Evaluates a guide's facts, which are assertions about metrics, invariants and nodes, against a run. */
import { US_PER_S } from '../../kernel/shared/time';
import { nodeOf } from '../../kernel/world';
import type { Fact } from '../../scenario/formats/guides/guide';
import { machinesOf } from '../cards/summaries';
import { measure } from '../metrics/measure';
import type { Session } from '../session';
import { runViewOf } from '../metrics/view';

/** The value that a fact about a metric asserts bounds on. @throws Error when the run lacks the metric */
export function measureFact(session: Session, fact: Extract<Fact, { metric: string }>): number {
  const { metric, stat, over, fromSec = 0 } = fact;
  const measureSum = (names: readonly string[]): number =>
    measure(session, stat === 'now' ? 'last' : stat, names, fromSec * US_PER_S);
  return over ? measureSum([metric]) / measureSum(over) : measureSum([metric]);
}

/** Tells whether a fact holds at the playhead. @throws Error when the run lacks what the fact names */
export function factHolds(session: Session, fact: Fact): boolean {
  if ('isRight' in fact) return fact.isRight;
  if ('promise' in fact) return runViewOf(session).held(fact.promise) === fact.held;
  if ('metric' in fact) {
    const value = measureFact(session, fact);
    return value >= (fact.atLeast ?? -Infinity) && value <= (fact.atMost ?? Infinity);
  }
  const node = nodeOf(session.sim.world, fact.node);
  if (!node) throw new Error(`There is no node called ${fact.node}.`);
  if ('up' in fact) return node.up === fact.up;
  return machinesOf(session.sim, node).some(
    ({ id, mode }) => mode === fact.mode && id === (fact.machine ?? id),
  );
}
