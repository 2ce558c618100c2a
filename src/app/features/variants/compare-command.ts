/** The command that opens the table of a lab's variants. */
import type { Command } from '../../state/actions/action';
import { openVariantTable } from '../../state/dialogs';
import { lessonFor } from '../../state/lesson/store';
import type { LabState } from '../../state/run/store';

export const COMPARE_ALL: Command = {
  id: 'compare all',
  group: 'Views',
  title: 'Compare all',
  help: 'One table of all variants under the same faults.',
  keywords: ['variants', 'algorithms', 'table'],
  run: openVariantTable,
};

/** Null in a lab without variants. */
export function compareAllCommand(state: LabState): Command | null {
  return state.opened && lessonFor(state)?.variants ? COMPARE_ALL : null;
}
