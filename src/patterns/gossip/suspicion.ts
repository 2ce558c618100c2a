/** How long a member is suspected before it is declared dead. The formulas are those of memberlist. */
import { ln } from '../../kernel/shared/maths';

/** A lone accuser waits so many times as long as several. */
const LONGEST = 6;

export function log10(x: number): number {
  return ln(x) / ln(10);
}

/** The number of further accusers that bring the time down to its minimum. A small group cannot have so many. */
export function confirmationsWanted(factor: number, members: number): number {
  return members < factor ? 0 : Math.max(0, factor - 2);
}

/** [GS5] The time of a suspicion, in periods. `confirmations` are the accusers after the first. */
export function suspicionPeriods(factor: number, members: number, confirmations: number): number {
  const least = factor * Math.max(1, log10(members));
  const wanted = confirmationsWanted(factor, members);
  if (confirmations >= wanted) return least;
  const most = LONGEST * least;
  return most - ((most - least) * ln(confirmations + 1)) / ln(wanted + 1);
}
