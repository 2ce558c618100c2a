/** The values of a drawing that are guesses. */
import { isRelevant, type ParamSpec, type ParamValue } from '../kernel/shared/params';
import { withGuesses, withoutGuess } from '../scenario/system/guessed';
import { COUNT, type Scenario, type ScenarioNode } from '../scenario/system/types';
import {
  cardOf,
  cardsOf,
  changed,
  groupOf,
  isManaged,
  nodesCalled,
  type DrawnCard,
} from '../scenario/cards/cards';
import { specOf, valuesOf, type Kinds } from './kinds';
import { missing, type Edit } from './settle';

export interface GuessedValue {
  card: DrawnCard;
  /** The group whose members all have it, or else one node. For a count, the card. */
  owner: string;
  param: string;
  value: ParamValue;
  /** Undefined for a count. */
  spec?: ParamSpec;
}

export const isGuessed = ({ guessed }: ScenarioNode, param: string): boolean =>
  guessed?.includes(param) ?? false;

/** A parameter that has no effect with the other values is left out, since nothing rests on it. */
export function guessesOfCard(kinds: Kinds, card: DrawnCard): GuessedValue[] {
  const all = card.nodes.flatMap((node) =>
    (node.guessed ?? []).flatMap((param): GuessedValue[] => {
      if (param === COUNT)
        return isManaged(card) ? [] : [{ card, owner: card.name, param, value: card.count }];
      const [{ params }, values] = [specOf(kinds, node), valuesOf(kinds, node)];
      if (!Object.hasOwn(params, param) || !isRelevant(params[param], values)) return [];
      const isOfAll = card.nodes
        .filter((mate) => groupOf(mate) === groupOf(node))
        .every((mate) => isGuessed(mate, param) && valuesOf(kinds, mate)[param] === values[param]);
      const owner = isOfAll ? groupOf(node) : node.id;
      return [{ card, owner, param, value: values[param], spec: params[param] }];
    }),
  );
  return [...new Map(all.map((one) => [`${one.owner}.${one.param}`, one])).values()];
}

export const guessesOf = (kinds: Kinds, scenario: Scenario): GuessedValue[] =>
  cardsOf(scenario).flatMap((card) => guessesOfCard(kinds, card));

/** Marks a value as a guess. That of a count is `COUNT`. */
export function markGuess(scenario: Scenario, name: string, param: string): Edit {
  const card = cardOf(scenario, name);
  if (!card) return missing(name);
  const nodes = (param === COUNT ? card.members : nodesCalled(scenario, name)).filter(
    (node) => !isGuessed(node, param),
  );
  const value = changed(scenario, nodes, (node) => withGuesses(node, [...(node.guessed ?? []), param]));
  return { ok: true, value };
}

/** Settings that describe the world, and have to be measured. Others, such as timeouts, are the user's choice. */
const MEASURABLE = [
  'ratePerSec',
  'writeRatio',
  'keys',
  'workers',
  'serviceTimeMs',
  'applyTimeMs',
  'writeTimeMs',
  'lookupTimeMs',
  'storeTimeMs',
];

/** A zero stands for none, and a job sends only writes by its nature. */
function paletteGuessesOf(kinds: Kinds, node: ScenarioNode): string[] {
  const [{ params }, values] = [specOf(kinds, node), valuesOf(kinds, node)];
  return MEASURABLE.filter(
    (param) =>
      Object.hasOwn(params, param) &&
      isRelevant(params[param], values) &&
      values[param] !== 0 &&
      !(param === 'writeRatio' && values[param] === 1),
  );
}

/** Marks the palette's values as guesses, in the cards that an edit has added. */
export function withPaletteGuesses(kinds: Kinds, before: Scenario, edit: Edit): Edit {
  if (!edit.ok) return edit;
  const added = cardsOf(edit.value).flatMap(({ name, members }) => (cardOf(before, name) ? [] : members));
  const value = changed(edit.value, added, (node) => withGuesses(node, paletteGuessesOf(kinds, node)));
  return { ...edit, value };
}

/** Takes a value as it is. */
export function confirmGuess(scenario: Scenario, name: string, param: string): Edit {
  const card = cardOf(scenario, name);
  if (!card) return missing(name);
  const nodes = param === COUNT ? card.nodes : nodesCalled(scenario, name);
  return { ok: true, value: changed(scenario, nodes, (node) => withoutGuess(node, param)) };
}
