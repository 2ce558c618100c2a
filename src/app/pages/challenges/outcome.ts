/** Turns the state of a challenge's check into the text of the builder's status line. */
import { SEEDS, SPARED_SEEDS, type Challenge } from '../../../challenges/shared/types';
import { euros, reasonsOf, verdictWords } from '../../../challenges/shared/words';
import type { RunOutcome } from '../builder/status-line';
import type { JudgingState } from '../../state/run/judge-challenge';

export const CHECK_DESCRIPTION = `The check plays ${SEEDS} rounds with random traffic. ${SEEDS - SPARED_SEEDS} must pass.`;

/** Keeps each number on one line with its unit. */
export const withNonBreakingUnits = (text: string): string =>
  text.replace(/(\d) (?=[%€]|m?s\b)/g, '$1\u00a0');

export function outcomeOf(
  challenge: Challenge,
  { verdict, isDone, failure }: JudgingState,
  isFullCheck: boolean,
): RunOutcome {
  const toOutcome = (says: string, hint: string, isFirst = false): RunOutcome => ({
    says: withNonBreakingUnits(says),
    hint: withNonBreakingUnits(hint),
    isFirst,
  });
  if (failure !== null) return toOutcome(failure, 'Press “Check my design” to try again.', true);
  if (!verdict || !isDone)
    return isFullCheck
      ? toOutcome('Checking the design…', CHECK_DESCRIPTION, true)
      : toOutcome('Trying the design…', '');
  if (verdict.passes)
    return toOutcome(verdictWords(verdict), `It costs ${euros(verdict.cost)} a month.`, true);
  const [reason, nextReason = ''] = reasonsOf(challenge, verdict);
  if (reason === undefined)
    return toOutcome(
      'All targets are met in a first round.',
      `Press “Check my design” to play all ${SEEDS}.`,
    );
  const missesOnlyTargets = reasonsOf(challenge, { ...verdict, targets: [] }).length === 0;
  const cause = verdict.targets.map(({ worst }) => worst?.miss?.cause).find(Boolean);
  return toOutcome(
    reason,
    missesOnlyTargets ? (cause ?? 'Press “Watch it go wrong” to see why.') : nextReason,
  );
}
