import type { LabState } from '../../state/run/store';

/** How own code has failed up to the playhead. The narration of a run tells that only after a fault. */
export function codeFailure({ lab, invariants }: LabState): string | undefined {
  return lab?.scenario.programs && invariants.find(({ brokenAtUs }) => brokenAtUs >= 0)?.says;
}
