/**
 * *Find a failure*: background workers try seeds with random faults until a given outcome occurs. The failing case is
 * then shrunk and opened just before the outcome.
 */
import { create } from 'zustand';
import type { SearchHit, SearchPlan } from '../../../protocol/messages';
import { createLog } from '../../../run/shared/log';
import { SeedScheduler, shardOf } from '../../../run/shared/seeds';
import { foundSentence, notFoundSentence, untilUsOf, type Outcome } from '../../../scenario/lab/outcome';
import { maxWorkers, WorkerPool, poolSize, jobRunnerOf } from './worker-pool';
import { controller } from './controller';
import { currentKnobs, notify, useLab, type ResumePoint } from './store';

/** The outcome to search for, and the extent of the search. */
export interface FailureQuery {
  outcome: Outcome;
  /** The first seed, and the maximum number of seeds. */
  from: number;
  runs: number;
  maxFaults: number;
  /** Every fault ends before the last fifth of the run. */
  healed: boolean;
}

interface FailureSearchState {
  stage: 'idle' | 'searching' | 'shrinking';
  /** The number of runs so far, and the maximum. */
  runs: number;
  maxRuns: number;
  /** The result of the last search, which a banner shows. */
  says: FailureSearchResult | null;
}

/** The result of the last search in a lab. */
export interface FailureSearchResult {
  labId: string;
  /** The id of the outcome, and the first seed that has not been tried. */
  outcome: string;
  next: number;
  /** The result in one line. */
  text: string;
  /** The previous run, until the user returns to it. */
  before: ResumePoint | null;
}

export const useFailureSearch = create<FailureSearchState>(() => ({
  stage: 'idle',
  runs: 0,
  maxRuns: 0,
  says: null,
}));

/** The playhead is put `BEFORE_US` before the outcome, and the run is simulated until `AFTER_US` after it. */
const BEFORE_US = 1_000_000;
const AFTER_US = 500_000;

async function search(
  workers: WorkerPool,
  plan: SearchPlan,
  scheduler: SeedScheduler<SearchHit>,
): Promise<void> {
  const threads = await workers.open('search', plan);
  await Promise.all(
    threads.map((thread) =>
      scheduler.workThrough(async (seeds) => {
        const searched = await thread(seeds);
        useFailureSearch.setState({ runs: scheduler.runs + searched.tried });
        return searched;
      }),
    ),
  );
}

let pool: WorkerPool | null = null;

/** Cancels the current search, if there is one. */
export function stopSearch(): void {
  pool?.end();
  pool = null;
  useFailureSearch.setState({ stage: 'idle' });
}

/**
 * Searches for an outcome with the current knobs, and goes to one second before it.
 * @returns whether it was found and is on screen
 */
export async function findFailure({
  outcome,
  from,
  runs,
  maxFaults,
  healed,
}: FailureQuery): Promise<boolean> {
  stopSearch();
  const state = useLab.getState();
  const { spec, labId } = state;
  if (!spec) return false;
  const { scenario } = spec;
  const untilUs = untilUsOf(outcome);
  const plan: SearchPlan = { scenario, knobs: currentKnobs(state), outcome, untilUs, maxFaults, healed };
  const scheduler = new SeedScheduler<SearchHit>(shardOf(from, from + runs - 1, 1, 1));
  const workers = new WorkerPool(Math.min(poolSize(), maxWorkers(scenario)), (problem) => {
    notify(`The search stopped: ${problem}`, 'bad', undefined, 'search');
  });
  pool = workers;
  useFailureSearch.setState({ stage: 'searching', runs: 0, maxRuns: runs, says: null });
  const find = async (): Promise<boolean> => {
    await search(workers, plan, scheduler);
    const finding = { labId, outcome: outcome.id, next: from + scheduler.tried, before: null };
    if (!scheduler.hit) {
      showResult({ ...finding, text: notFoundSentence(outcome, scheduler.tried) });
      return false;
    }
    useFailureSearch.setState({ stage: 'shrinking' });
    const client = workers.keepOne();
    const hit = client ? await jobRunnerOf(client, 'shrink', plan)(scheduler.hit) : scheduler.hit;
    const found = { ...finding, text: foundSentence(outcome, hit, scheduler.tried) };
    showResult(found);
    return useLab.getState().labId === labId && (await openHit(plan, hit, found));
  };
  try {
    const isShown = await workers.run(find, (problem) => {
      notify(problem, 'bad');
    });
    return isShown ?? false;
  } finally {
    if (pool === workers) stopSearch();
  }
}

function showResult(finding: FailureSearchResult): void {
  useFailureSearch.setState({ says: finding });
}

/** Opens the run with the outcome, paused one second before it. Undo returns to the previous run. */
async function openHit(
  { knobs }: SearchPlan,
  { seed, atUs, inputs }: SearchHit,
  finding: FailureSearchResult,
): Promise<boolean> {
  const { spec, trial, aside } = useLab.getState();
  if (!spec) return false;
  const previousRun = trial ? aside : controller.resumePoint();
  const opened = await controller.openUndoable('go to what was found', {
    spec: { ...spec, knobs, seed, log: createLog(inputs) },
    at: { branch: 'b0', us: atUs + AFTER_US, events: Number.MAX_SAFE_INTEGER },
    playing: false,
  });
  if (!opened) return false;
  showResult({ ...finding, before: previousRun });
  await controller.seek(atUs - BEFORE_US);
  return true;
}

/** Returns to the run from which the last search started. */
export async function returnToPreviousRun(): Promise<void> {
  const { says } = useFailureSearch.getState();
  if (!says?.before) return;
  const { spec, position, speed } = says.before;
  showResult({ ...says, before: null });
  const start = { spec, at: position, playing: false };
  if (await controller.openUndoable('leave what was found', start)) controller.setSpeed(speed);
}

export function dismissSearchResult(): void {
  useFailureSearch.setState({ says: null });
}
