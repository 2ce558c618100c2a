/** Shrinks a failure on the threads of a check. */
import { isRunaway } from '../nodes/own-code/guest/limits';
import type { Move } from '../run/search/move-generator';
import { shortSlicesOf } from '../run/search/moves';
import { shrinkRounds } from '../run/search/shrink';
import type { CheckAnswer, CheckJob, Failure } from './types';
import { variantsOf } from './variants';

export type RunJobs = (
  jobs: readonly CheckJob[],
  take: (answer: CheckAnswer, index: number) => boolean,
) => Promise<void>;

const MOST_RUNS = 150;
/** A run costs about as much as its events, so long runs get fewer tries. */
const MOST_EVENTS = 120_000;
/** More faults are hard to follow. */
const FEW = 3;
const GRID_US = 50_000;
/** With other faults, the failure may come this much later. */
const GRACE_US = 1_500_000;

/** @param moves those of its seed; none for a kept failure */
export async function shrinkFailure(
  found: Failure,
  moves: readonly Move[],
  run: RunJobs,
  onSimpler: (failure: Failure) => void,
): Promise<void> {
  if (isRunaway(found.says)) return;
  let best = found;
  const tried = new Set<string>();
  /** The index of the first candidate that still fails, or −1. */
  const firstFailing = async (candidates: readonly Partial<CheckJob>[]): Promise<number> => {
    const atMostUs = best.atUs + GRACE_US;
    let first = -1;
    const fresh = candidates.filter((job) => !tried.has(JSON.stringify(job)));
    await run(
      fresh.map((job) => ({ ...job, seed: found.seed, atMostUs })),
      ({ failure }, index) => {
        tried.add(JSON.stringify(fresh[index]));
        if (failure?.kind !== found.kind) return false;
        [best, first] = [failure, candidates.indexOf(fresh[index])];
        onSimpler(failure);
        return true;
      },
    );
    return first;
  };
  const mostRuns = (): number => Math.min(MOST_RUNS, Math.ceil(MOST_EVENTS / best.events));
  const stretches = [...shortSlicesOf(moves.slice(0, found.inputs.length))].slice(0, mostRuns());
  await firstFailing(stretches.map((some) => ({ moves: some })));
  const simplify = async (): Promise<void> => {
    const rounds = shrinkRounds(best, GRID_US, mostRuns());
    for (let round = rounds.next(null); round.done !== true;) {
      const index = await firstFailing(round.value.map((inputs) => ({ inputs })));
      round = rounds.next(index < 0 ? null : { hit: best, index });
    }
  };
  await simplify();
  if (best.inputs.length <= FEW) return;
  const variants = variantsOf(moves.slice(0, found.inputs.length), FEW, Math.min(MOST_RUNS, 4 * mostRuns()));
  if ((await firstFailing(variants.map((some) => ({ moves: some })))) >= 0) await simplify();
}
