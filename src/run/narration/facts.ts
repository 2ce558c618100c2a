/** The input and the result of a rule of the line. */
import type { World } from '../../kernel/world';
import { answersOf, type Answered } from './answers';
import { Look } from './look';
import { failsAnyway, fateOfRequests, lostByAction, type Fate } from './requests';
import type { NarrationPart, NarrationRule, NarrationTone } from './narration';

/** The words of a rule: a clause, and at most one more. */
export interface Sentence {
  rule: NarrationRule;
  tone: NarrationTone;
  parts: NarrationPart[];
  addition?: NarrationPart[] | null;
}

/** The facts that the rules share. They are made once a line. */
export interface Facts {
  look: Look;
  fate: Fate;
  answers: readonly Answered[];
  /** The share of requests that went through the node before; null when that says nothing. */
  through: number | null;
  /** The number of requests lost by the action, when others were lost anyway; null while that is not known. */
  byAction: number | null;
  /** The same run without the action; null while it is not known. It costs as much as the run. */
  there: () => Look | null;
}

/** @param without gives the same run without the action; null while it is not known */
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
    // It explains the losses of all clients, when there were none before.
    through: fate.from.length === 0 && fate.wasHealthy ? throughOf(look) : null,
  };
}

/** The share of requests that came through the node before, by its own count. */
function throughOf(look: Look): number | null {
  const { victim, usualFromUs, atUs } = look;
  if (!victim || look.kindOf(victim).isSource === true) return null;
  const asked = look.count('requests.arrived', usualFromUs, atUs);
  const through = look.count(`${victim.id}.requests.arrived`, usualFromUs, atUs);
  return asked < 20 || through / asked < 0.04 ? null : Math.min(1, through / asked);
}
