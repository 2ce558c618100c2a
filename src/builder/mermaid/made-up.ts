/** Marks the numbers of an import that the flowchart does not give. */
import { isRelevant } from '../../kernel/shared/params';
import { withGuesses } from '../../scenario/system/guessed';
import { COUNT, type Scenario, type ScenarioNode } from '../../scenario/system/types';
import { cardOf, changed } from '../../scenario/cards/cards';
import { specOf, valuesOf, type Kinds } from '../kinds';
import { partOf } from '../../scenario/cards/palette';
import { isAmong, type Guess, type Names } from './parts';
import { BROKERS, SOURCES } from './roles';

/** These decide how much a part can do, also where its card does not offer them first. */
const CAPACITY = ['workers', 'serviceTimeMs', 'writeTimeMs', 'storeTimeMs', 'lookupTimeMs'];
/** Only the arrows of a flowchart give this share. */
const WRITTEN = 'canaryRatio';
/** A box of these parts is one thing, and no group of an unknown size. */
const SINGLE = [...SOURCES, ...BROKERS, 'autoscaler', 'partner', 'database', 'object-store', 'search'];

/** The numbers that the import has set, and the main ones of the part. A zero stands for none. */
function madeUpIn(kinds: Kinds, node: ScenarioNode): string[] {
  const [{ params }, values] = [specOf(kinds, node), valuesOf(kinds, node)];
  const names = new Set([...(partOf(node)?.main ?? []), ...Object.keys(node.params ?? {}), ...CAPACITY]);
  return [...names].filter(
    (name) =>
      typeof values[name] === 'number' &&
      values[name] !== 0 &&
      name !== WRITTEN &&
      isRelevant(params[name], values),
  );
}

const isCountMadeUp = (guess: Guess): boolean =>
  guess.isCountGuessed === true || (guess.count === undefined && !isAmong(SINGLE, guess));

/** Nodes from comments bring their own marks. */
export function markMadeUp(kinds: Kinds, drawn: Scenario, names: Names): Scenario {
  return [...names].reduce((scenario, [guess, name]) => {
    const card = guess.card ? undefined : cardOf(drawn, name);
    return changed(scenario, card?.nodes ?? [], (node) => {
      const count = isCountMadeUp(guess) && !node.managed && card?.members.includes(node) ? [COUNT] : [];
      return withGuesses(node, [...count, ...madeUpIn(kinds, node)]);
    });
  }, drawn);
}
