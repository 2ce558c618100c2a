/** Palette commands for the failure search (*Find a failure*) and the resilience dialogs. */
import { outcomesOf } from '../../../scenario/lab/outcome';
import { NONE, type LabState } from '../../state/run/store';
import type { Command } from '../../state/actions/action';
import { openResilienceDialog, openFailureSearch } from '../../state/dialogs';

const RESILIENCE_DIALOGS = [
  { id: 'report', title: 'Break it for me', keywords: ['report', 'weakest', 'bottleneck'] },
  { id: 'rescue', title: 'The point of no return', keywords: ['rescue', 'outage'] },
] as const;

/** One command for each dialog, and one for each outcome of the lab. */
export function failureSearchCommands({ lab, opened }: LabState): Command[] {
  const outcomes = outcomesOf(lab?.outcomes ?? NONE, opened?.invariants ?? NONE);
  const group = 'Find a failure';
  const disabledReason = outcomes.length > 0 ? null : 'This lab has no outcomes to search for.';
  const openSearch: Command = {
    id: 'trouble',
    group,
    title: 'Find a failure…',
    keywords: ['search', 'outcome', 'fuzz', 'seeds', 'invariant'],
    refusal: disabledReason,
    run: () => {
      openFailureSearch();
    },
  };
  const perOutcome = outcomes.map(({ id, title, help }): Command => ({
    id: `find ${id}`,
    group,
    title: `Find: ${title}`,
    help,
    keywords: ['search', 'outcome', 'break'],
    run: () => {
      openFailureSearch(id);
    },
  }));
  const resilience = RESILIENCE_DIALOGS.map((one): Command => ({
    ...one,
    group,
    run: () => {
      openResilienceDialog(one.id);
    },
  }));
  return [openSearch, ...perOutcome, ...resilience];
}
