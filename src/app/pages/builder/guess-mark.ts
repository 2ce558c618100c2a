/** Connects the guess mark of a field to the scenario. */
import { confirmGuess, isGuessed, markGuess } from '../../../builder/guesses';
import { cardOf, nodesCalled } from '../../../scenario/cards/cards';
import { COUNT } from '../../../scenario/system/types';
import type { BuilderApi } from './context';
import type { GuessMark } from './fields';

/** @param canBeMarked false for a value that the report cannot halve and double. Nor has a challenge any guesses. */
export function guessMarkOf(
  { scenario, limits, apply }: BuilderApi,
  name: string,
  param: string,
  canBeMarked = true,
): GuessMark | undefined {
  const nodes = param === COUNT ? (cardOf(scenario, name)?.nodes ?? []) : nodesCalled(scenario, name);
  const isSet = nodes.some((node) => isGuessed(node, param));
  if (!isSet && (limits || !canBeMarked)) return undefined;
  return { isSet, toggle: () => apply((isSet ? confirmGuess : markGuess)(scenario, name, param)) };
}
