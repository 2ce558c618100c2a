/** Reports failures of user code for the narration. */
import type { LabState } from '../../state/run/store';

/** The first violated invariant of a run with user code. The regular narration reports one only after a fault. */
export function codeFailure({ lab, invariants }: LabState): string | undefined {
  return lab?.scenario.programs && invariants.find(({ brokenAtUs }) => brokenAtUs >= 0)?.says;
}
