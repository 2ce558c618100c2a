/** The marks on values that are guesses. Whoever sets a value ends its guess. */
import type { ScenarioNode } from './types';

/** A node without guesses has no such field, so its file is the same as that of a node that never had any. */
export function withGuesses(node: ScenarioNode, guessed: readonly string[] = []): ScenarioNode {
  if (guessed.length > 0) return { ...node, guessed };
  const { guessed: old, ...plain } = node;
  return old ? plain : node;
}

export const withoutGuess = (node: ScenarioNode, name: string): ScenarioNode =>
  node.guessed?.includes(name)
    ? withGuesses(
        node,
        node.guessed.filter((one) => one !== name),
      )
    : node;
