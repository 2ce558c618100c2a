/** The input and the result of a narration rule. */
import type { World } from '../../kernel/world';
import { findReactions, type Reaction } from './reactions';
import { NarrationContext } from './context';
import { failsAnyway, summarizeRequests, countFailedByAction, type RequestOutcomes } from './requests';
import type { NarrationPart, NarrationRule, NarrationTone } from './narration';

/** The result of a rule: a main clause, and at most one addition. */
export interface Sentence {
  rule: NarrationRule;
  tone: NarrationTone;
  parts: NarrationPart[];
  addition?: NarrationPart[] | null;
}

/** The facts that all rules share. They are computed once for each narration. */
export interface Facts {
  context: NarrationContext;
  outcomes: RequestOutcomes;
  reactions: readonly Reaction[];
  /** The share of requests that passed through the action's target before it; null when that is not meaningful. */
  targetShare: number | null;
  /** How many requests failed because of the action, when others fail anyway; null while that is unknown. */
  failedByAction: number | null;
  /** The same run without the action; null while it is not available. Lazy, since it costs as much as the run. */
  counterfactual: () => NarrationContext | null;
}

/** @param without returns the world of the same run without the action; null while it is not available */
export function collectFacts(context: NarrationContext, without: () => Readonly<World> | null): Facts {
  const outcomes = summarizeRequests(context);
  const hasOtherCauses =
    outcomes.since.without > 0 &&
    (!outcomes.wasHealthy || failsAnyway(outcomes) || context.action.alsoOpen.length > 0);
  let cached: NarrationContext | null | undefined;
  const counterfactual = (): NarrationContext | null => {
    if (cached !== undefined) return cached;
    const world = without();
    return (cached = world && new NarrationContext(context.session, context.action, context.charts, world));
  };
  const other = hasOtherCauses && context.action.healedUs === null ? counterfactual() : null;
  return {
    context,
    outcomes,
    counterfactual,
    failedByAction: other && countFailedByAction(context, outcomes, other.metrics),
    reactions: findReactions(context, context.action.healedUs ?? context.atUs),
    // The share explains failures only if they concern all clients, and there were none before.
    targetShare: outcomes.from.length === 0 && outcomes.wasHealthy ? trafficShareOfTarget(context) : null,
  };
}

/** The share of requests that passed through the action's target before the action, by the target's own count. */
function trafficShareOfTarget(context: NarrationContext): number | null {
  const { target, baselineFromUs, atUs } = context;
  if (!target || context.kindOf(target).isSource === true) return null;
  const asked = context.count('requests.arrived', baselineFromUs, atUs);
  const through = context.count(`${target.id}.requests.arrived`, baselineFromUs, atUs);
  return asked < 20 || through / asked < 0.04 ? null : Math.min(1, through / asked);
}
