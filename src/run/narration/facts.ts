/** The input and the result of a narration rule. */
import type { World } from '../../kernel/world';
import { answersOf, type Answered } from './answers';
import { Look } from './look';
import { failsAnyway, fateOfRequests, lostByAction, type Fate } from './requests';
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
  look: Look;
  fate: Fate;
  answers: readonly Answered[];
  /** The share of requests that passed through the action's target before it; null when that is not meaningful. */
  through: number | null;
  /** How many requests failed because of the action, when others fail anyway; null while that is unknown. */
  byAction: number | null;
  /** The same run without the action; null while it is not available. Lazy, since it costs as much as the run. */
  there: () => Look | null;
}

/** @param without returns the world of the same run without the action; null while it is not available */
export function factsOf(look: Look, without: () => Readonly<World> | null): Facts {
  const fate = fateOfRequests(look);
  const isMixed =
    fate.since.without > 0 && (!fate.wasHealthy || failsAnyway(fate) || look.action.alsoOpen.length > 0);
  let known: Look | null | undefined;
  const there = (): Look | null => {
    if (known !== undefined) return known;
    const world = without();
    return (known = world && new Look(look.session, look.action, look.charts, world));
  };
  const other = isMixed && look.action.healedUs === null ? there() : null;
  return {
    look,
    fate,
    there,
    byAction: other && lostByAction(look, fate, other.metrics),
    answers: answersOf(look, look.action.healedUs ?? look.atUs),
    // The share explains failures only if they concern all clients, and there were none before.
    through: fate.from.length === 0 && fate.wasHealthy ? throughOf(look) : null,
  };
}

/** The share of requests that passed through the action's target before the action, by the target's own count. */
function throughOf(look: Look): number | null {
  const { victim, usualFromUs, atUs } = look;
  if (!victim || look.kindOf(victim).isSource === true) return null;
  const asked = look.count('requests.arrived', usualFromUs, atUs);
  const through = look.count(`${victim.id}.requests.arrived`, usualFromUs, atUs);
  return asked < 20 || through / asked < 0.04 ? null : Math.min(1, through / asked);
}
