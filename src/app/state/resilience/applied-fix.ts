/** The fixes that were applied from the resilience report, for the report's list and the builder's status line. */
import { create } from 'zustand';
import type { Scenario } from '../../../scenario/system/types';

export type Design = Pick<Scenario, 'nodes' | 'links'>;

export interface AppliedFix {
  /** The edit, in words. */
  says: string;
  /** What it gained, in a sentence. */
  gain: string;
  before: Design;
  after: Design;
}

/** The id of a system and its fixes, the oldest first. Those that were undone stay, since they may be redone. */
export const useAppliedFixes = create<{ id?: string; fixes: readonly AppliedFix[] }>(() => ({ fixes: [] }));

/** The fixes that led to a design, the oldest first. Any other edit of the design ends the series. */
export function fixesLeadingTo(fixes: readonly AppliedFix[], { nodes }: Design): readonly AppliedFix[] {
  return fixes.slice(0, fixes.findIndex(({ after }) => after.nodes === nodes) + 1);
}

export function recordFixes(id: string, fixes: readonly AppliedFix[]): void {
  useAppliedFixes.setState({ id, fixes });
}
