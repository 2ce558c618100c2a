/** The building blocks of candidate fixes. An idea is a list of the builder's edits, with words that explain it. */
import { setParam } from '../../../builder/edits';
import { specOf, valuesOf, type Kinds } from '../../../builder/kinds';
import { drawnLinks, type DrawnLink } from '../../../builder/links';
import { andThen, type Edit } from '../../../builder/settle';
import type { ParamValue, ParamValues } from '../../../kernel/shared/params';
import { cardOf, hasHelpers, type DrawnCard } from '../../../scenario/cards/cards';
import type { Scenario } from '../../../scenario/system/types';

export interface Candidate {
  /** An order without its full stop. */
  says: string;
  /** Its sort, after "Tried:". */
  means: string;
  /** How it helps, in a sentence. */
  why: string;
  /** A trade-off that no run shows, in a sentence. */
  catch?: string;
  /** It is meant to end a loss of writes. */
  isDurable?: true;
  /** It needs hardware that has no price here, so it must not be called free. */
  isUnpriced?: true;
  scenario: Scenario;
}

export interface System {
  kinds: Kinds;
  scenario: Scenario;
  /** The baseline p99 of whole requests. */
  p99Ms: number;
  /** A challenge fixes most settings. */
  isRestricted?: boolean;
}

export interface Case extends System {
  card: DrawnCard;
  /** The card is gone, or else too slow for its load. */
  isLost: boolean;
  /** How many times its work the card should be able to do, when it is overloaded without a failure. */
  needs: number | null;
  /** Its failure loses acknowledged writes. */
  losesWrites?: boolean;
}

export type Step = (scenario: Scenario) => Edit;
export type Idea = Omit<Candidate, 'scenario'> & { steps: Step[] };

/** Leaves out the ideas that the builder refuses, that change nothing, or that repeat an earlier one. */
export function applyIdeas(scenario: Scenario, ideas: readonly Idea[]): Candidate[] {
  const seen = new Set([JSON.stringify(scenario)]);
  return ideas.flatMap(({ steps, ...idea }) => {
    const edit = steps.reduce<Edit>(andThen, { ok: true, value: scenario });
    if (!edit.ok || seen.has(JSON.stringify(edit.value))) return [];
    seen.add(JSON.stringify(edit.value));
    return { ...idea, scenario: edit.value };
  });
}

export const set =
  (kinds: Kinds, name: string, param: string, value: ParamValue): Step =>
  (scenario) =>
    setParam(kinds, scenario, name, param, value);

export function valuesAt({ kinds, scenario }: System, name: string): Partial<ParamValues> {
  const card = cardOf(scenario, name);
  return card ? valuesOf(kinds, card.front) : {};
}

export function highestValue({ kinds, scenario }: System, name: string, param: string): number {
  const card = cardOf(scenario, name);
  const spec = card && specOf(kinds, card.front).params[param];
  return spec?.type === 'number' ? spec.max : Infinity;
}

/** A time with one digit, as somebody would type it. */
export const roundMs = (ms: number): number => Math.max(10, Number(ms.toPrecision(1)));

export const linksInto = ({ kinds, scenario, card }: System & Pick<Case, 'card'>): DrawnLink[] =>
  drawnLinks(kinds, scenario).filter(({ to, type }) => to === card.name && type !== 'members');

/** A spare is of no use to callers that go on asking the dead one. */
export function skippingSteps(one: System & Pick<Case, 'card'>): Step[] {
  const callers = linksInto(one).flatMap(({ from, reversed }) => (reversed ? [] : from));
  return (hasHelpers(one.card) ? [one.card.name] : callers).flatMap((name) =>
    ['triesOthers', 'skipsDead']
      .filter((param) => valuesAt(one, name)[param] === false)
      .map((param) => set(one.kinds, name, param, true)),
  );
}
