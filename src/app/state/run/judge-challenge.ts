/** Tests the user's design for a challenge over many seeds, on background workers. */
import { useEffect, useRef, useState } from 'react';
import { SEEDS, type Challenge, type ChallengeVerdict } from '../../../challenges/shared/types';
import { Jury } from '../../../challenges/shared/verdict';
import type { Scenario } from '../../../scenario/system/types';
import { jobRunnerOf, WorkerPool } from './worker-pool';

/** It needs no error handler: the requests of a broken worker fail with the reason. */
export const createJudgingPool = (): WorkerPool => new WorkerPool(2, () => undefined);

/** @param onSeed gets the verdict so far after each seed, and returns false to cancel */
export async function judgeDesign(
  { clients }: WorkerPool,
  challenge: Challenge,
  design: Scenario,
  seeds = SEEDS,
  onSeed: (verdict: ChallengeVerdict) => boolean = () => true,
): Promise<ChallengeVerdict> {
  const admitted = await Promise.any(
    clients.map((client) => jobRunnerOf(client, 'admit', { challenge, scenario: design })(null)),
  ).catch((error: unknown) => {
    throw error instanceof AggregateError ? error.errors[0] : error;
  });
  const jury = new Jury(challenge, admitted, seeds);
  const reportProgress = (): void => {
    if (!onSeed(jury.verdict())) jury.stop();
  };
  const plan = { challenge, scenario: admitted.scenario };
  await Promise.all(clients.map((client) => jury.work(jobRunnerOf(client, 'trySeed', plan), reportProgress)));
  return jury.verdict();
}

export interface JudgingState {
  verdict: ChallengeVerdict | null;
  isDone: boolean;
  /** The error message if the check itself could not run. */
  failure: string | null;
}

const WAITING: JudgingState = { verdict: null, isDone: false, failure: null };
/** Debounces edits, so that quick ones start no runs. */
const DEBOUNCE_MS = 150;

/** The verdict on a design, updated as seeds finish. It starts again when an argument changes. */
export function useVerdict(
  challenge: Challenge | null,
  design: Scenario | null,
  seeds: number,
): JudgingState {
  const pool = useRef<WorkerPool>(null);
  const [state, setState] = useState({ challenge, design, seeds, ...WAITING });
  useEffect(() => () => pool.current?.end(), []);
  useEffect(() => {
    if (!challenge || !design) return undefined;
    let isCurrent = true;
    const publish = (change: Partial<JudgingState>): boolean => {
      if (isCurrent) setState({ challenge, design, seeds, ...WAITING, ...change });
      return isCurrent;
    };
    const timer = setTimeout(() => {
      if (!pool.current || pool.current.ended) pool.current = createJudgingPool();
      judgeDesign(pool.current, challenge, design, seeds, (verdict) => publish({ verdict })).then(
        (verdict) => publish({ verdict, isDone: true }),
        (error: unknown) =>
          publish({ isDone: true, failure: error instanceof Error ? error.message : String(error) }),
      );
    }, DEBOUNCE_MS);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [challenge, design, seeds]);
  if (state.challenge !== challenge || state.design !== design) return WAITING;
  return state.seeds === seeds ? state : { ...WAITING, verdict: state.verdict };
}
