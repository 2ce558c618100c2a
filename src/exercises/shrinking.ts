/** Shrinks a failure on the threads of a check. */
import { UNTIL_US } from '../nodes/own-code/rules';
import { shrinkRounds } from '../run/searching/shrink';
import type { CheckAnswer, CheckJob, Failure } from './types';

export type RunJobs = (
  jobs: readonly CheckJob[],
  take: (answer: CheckAnswer, index: number) => boolean,
) => Promise<void>;

const MOST_RUNS = 150;
/** A run costs about as much as its events, so long runs get fewer tries. */
const MOST_EVENTS = 200_000;
const GRID_US = 50_000;
/** With other faults, the failure may come this much later. */
const GRACE_US = 1_500_000;

export async function shrinkFailure(
  found: Failure,
  run: RunJobs,
  onSimpler: (failure: Failure) => void,
): Promise<void> {
  let best = found;
  const rounds = shrinkRounds(found, GRID_US, Math.min(MOST_RUNS, Math.ceil(MOST_EVENTS / found.events)));
  for (let round = rounds.next(null); round.done !== true;) {
    const untilUs = Math.min(UNTIL_US, best.atUs + GRACE_US);
    let simpler = null;
    await run(
      round.value.map((inputs) => ({ seed: found.seed, inputs, untilUs })),
      ({ failure }, index) => {
        if (failure?.kind !== found.kind) return false;
        simpler = { hit: (best = failure), index };
        onSimpler(failure);
        return true;
      },
    );
    round = rounds.next(simpler);
  }
}
