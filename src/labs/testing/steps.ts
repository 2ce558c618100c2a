/** Steps through a run as the page does, for tests. */
import type { Model } from '../../kernel/model';
import type { Session } from '../../run/session';
import { stepForward } from '../../run/stepping/index';
import type { NarratedStep } from '../../run/shared/narrated-step';
import { textOf } from '../../run/shared/narration-parts';

/** The sentences of a step. */
export function saysOf({ parts }: NarratedStep): string {
  return textOf(parts);
}

/** Presses *Next step* until `isDone`, at most so many times. @param from the step at which the run stands */
export function pressNext(
  session: Session,
  most: number,
  isDone: (step: NarratedStep) => boolean = () => false,
  from: NarratedStep | null = null,
): NarratedStep[] {
  const steps: NarratedStep[] = [];
  for (let last = from; steps.length < most;) {
    last = stepForward(session, last?.follows ?? null);
    if (!last) break;
    steps.push(last);
    if (isDone(last)) break;
  }
  return steps;
}

/** Names from the code, and the ways in which the engine speaks. */
const OF_THE_ENGINE =
  /\b[a-z]+[A-Z]\w*|\w+ done\b(?! with)|is done with its|: \w+ timer|undefined|NaN|\[object|\{me\}|→/;

/** The words have none of the engine's, and their links lead to nodes. */
export function isPlain({ nodeIndex }: Model, words: string): boolean {
  const ids = [...words.matchAll(/\{([^}]*)\}/g)].map(([, id]) => id);
  return ids.every((id) => nodeIndex.has(id)) && !OF_THE_ENGINE.test(words.replace(/\{[^}]*\}/g, 'x'));
}
