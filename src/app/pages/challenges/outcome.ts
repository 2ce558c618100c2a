/** Turns the state of a challenge's check into the text of the builder's status line. */
import { SEEDS, SPARED_SEEDS, type Challenge } from '../../../challenges/types';
import { euros, reasonsOf, verdictWords } from '../../../challenges/words';
import type { Outcome } from '../builder/line';
import type { JudgingState } from '../../state/run/judge-challenge';

export const THE_CHECK = `The check plays ${SEEDS} rounds with random traffic. ${SEEDS - SPARED_SEEDS} must pass.`;

/** Keeps each number on one line with its unit. */
export const unbroken = (text: string): string => text.replace(/(\d) (?=[%€]|m?s\b)/g, '$1\u00a0');

export function outcomeOf(
  challenge: Challenge,
  { verdict, isDone, failure }: JudgingState,
  isWhole: boolean,
): Outcome {
  const saying = (says: string, hint: string, isFirst = false): Outcome => ({
    says: unbroken(says),
    hint: unbroken(hint),
    isFirst,
  });
  if (failure !== null) return saying(failure, 'Press “Check my design” to try again.', true);
  if (!verdict || !isDone)
    return isWhole ? saying('Checking the design…', THE_CHECK, true) : saying('Trying the design…', '');
  if (verdict.passes) return saying(verdictWords(verdict), `It costs ${euros(verdict.cost)} a month.`, true);
  const [reason, next = ''] = reasonsOf(challenge, verdict);
  if (reason === undefined)
    return saying('All targets are met in a first round.', `Press “Check my design” to play all ${SEEDS}.`);
  const isOfTarget = reasonsOf(challenge, { ...verdict, targets: [] }).length === 0;
  const cause = verdict.targets.map(({ worst }) => worst?.miss?.cause).find(Boolean);
  return saying(reason, isOfTarget ? (cause ?? 'Press “Watch it go wrong” to see why.') : next);
}
