/** Shrinks a failure on the threads of a check. */
import type { Input } from '../../kernel/shared/input';
import { isRunaway } from '../../nodes/own-code/guest/limits';
import { isClientAction } from '../../nodes/own-code/own-clients/extension';
import type { Move } from '../../run/search/move-generator';
import { shortSlicesOf } from '../../run/search/moves';
import { shrinkRounds } from '../../run/search/shrink';
import { SHORTER_STRETCHES_US } from './extension';
import { faultsAmong } from './faults';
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

/** The longest time between two actions of the clients, unless a burst takes it. */
function longestGapUs({ inputs }: Failure): number {
  const actions = inputs.filter(isClientAction);
  if (actions.some(({ args }) => args[0] === 'burst')) return 0;
  return Math.max(0, ...actions.slice(1).map(({ atUs }, index) => atUs - actions[index].atUs));
}

/** @param movesOfSeed null for a kept failure */
export async function shrinkFailure(
  found: Failure,
  movesOfSeed: readonly Move[] | null,
  run: RunJobs,
  onSimpler: (failure: Failure) => void,
): Promise<void> {
  if (isRunaway(found.says)) return;
  let best = found;
  const isExtended = found.inputs.some(isClientAction);
  const tried = new Set<string>();
  /** The index of the first candidate that still fails, or −1. */
  const firstFailing = async (candidates: readonly Partial<CheckJob>[]): Promise<number> => {
    const atMostUs = best.atUs + GRACE_US;
    // Without their pause, the timers of nodes would run for hours.
    const mostEvents = isExtended ? 2 * best.events : Infinity;
    let first = -1;
    const fresh = candidates.filter((job) => !tried.has(JSON.stringify(job)));
    await run(
      fresh.map((job) => ({ ...job, seed: found.seed, atMostUs, mostEvents })),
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
  const simplify = async (): Promise<void> => {
    // The requests stay, and with them the time that the nodes get to recover.
    const requests = best.inputs.filter(isClientAction);
    const faultsOfBest = (): Failure => ({ ...best, inputs: faultsAmong(best.inputs) });
    const jobOf = (faults: readonly Input[]): Partial<CheckJob> => ({
      inputs: [...faults, ...requests].sort((a, b) => a.atUs - b.atUs),
    });
    const rounds = shrinkRounds(faultsOfBest(), GRID_US, mostRuns());
    for (let round = rounds.next(null); round.done !== true;) {
      const index = await firstFailing(round.value.map(jobOf));
      round = rounds.next(index < 0 ? null : { hit: faultsOfBest(), index });
    }
  };
  if (isExtended) {
    // The extension aims anew, so it finds the leader also when the earlier faults are gone.
    const skipsUsualFaults = movesOfSeed !== null && (await firstFailing([{ skipsUsualFaults: true }])) === 0;
    const shorter = movesOfSeed ? SHORTER_STRETCHES_US.filter((us) => us < longestGapUs(best)) : [];
    await firstFailing(shorter.map((longestUs) => ({ longestUs, skipsUsualFaults })));
    return simplify();
  }
  const moves = movesOfSeed ?? [];
  const slices = [...shortSlicesOf(moves.slice(0, found.inputs.length))].slice(0, mostRuns());
  await firstFailing(slices.map((some) => ({ moves: some })));
  await simplify();
  if (best.inputs.length <= FEW) return;
  const variants = variantsOf(moves.slice(0, found.inputs.length), FEW, Math.min(MOST_RUNS, 4 * mostRuns()));
  if ((await firstFailing(variants.map((some) => ({ moves: some })))) >= 0) await simplify();
}
