/** Faultline for programs. Results are what the command line prints with `--json`. */
import { checkSweep } from '../run/sweeping/sweep';
import { OWN_NAME, readOptions, readSystem } from './arguments';
import { wholeCatalogue } from './at-hand';
import type { Host } from './host';
import { listLabs } from './labs';
import { linkToEnd, madeWith } from './link';
import { runSubject } from './run';
import { searchSubject } from './search';
import { makeRuns, readSweep } from './sweep';
import type {
  LabInfo,
  LinkOptions,
  Noted,
  RunOptions,
  RunResult,
  Scenario,
  SearchOptions,
  SearchResult,
  Summary,
  SweepOptions,
  SweepRun,
} from './types';
import { UsageError } from './usage-error';

export type * from './types';
export { UsageError };

/** The summaries of a sweep are all in memory. */
const MOST_RUNS = 10_000;

/** All labs. */
export function labs(): LabInfo[];
export function labs(...given: unknown[]): LabInfo[] {
  if (given.length > 0) throw new UsageError('labs takes no arguments.');
  return printed(listLabs());
}

/**
 * Runs a lab, such as `raft`, or a scenario. The same arguments always give the same result.
 * @throws UsageError for wrong input
 */
export function run(system: string | Scenario, options?: RunOptions): RunResult & Noted;
export function run(system: unknown, ...given: unknown[]): RunResult & Noted {
  const { host, noted } = beginCall();
  try {
    const words = readOptions('run', ['seed', 'until', 'set', 'inputs', 'promises'], given);
    const found = readSystem('run', system, words.promises);
    return noted(madeWith(found, printed(runSubject(host, found, { ...words, input: words.inputs }))));
  } catch (error) {
    throw forCaller(error);
  }
}

/**
 * Runs many seeds with random faults until an outcome occurs, and removes the faults that it does not need.
 * Rejects with a `UsageError` for wrong input.
 */
export function search(system: string | Scenario, options: SearchOptions): Promise<SearchResult & Noted>;
export async function search(system: unknown, ...given: unknown[]): Promise<SearchResult & Noted> {
  const { host, noted } = beginCall();
  try {
    const words = readOptions(
      'search',
      ['outcome', 'seeds', 'shard', 'workers', 'faults', 'healed', 'until', 'set', 'promises'],
      given,
    );
    const found = readSystem('search', system, words.promises);
    if (found.name === OWN_NAME && found.invariants.length === 0)
      throw new UsageError('A scenario has no outcomes to look for without the option promises.');
    return noted((await searchSubject(host, found, words)).result);
  } catch (error) {
    throw forCaller(error);
  }
}

/**
 * Runs every value of up to two knobs with every seed. The first knob changes slowest, and the seed fastest.
 * Rejects with a `UsageError` for wrong input.
 */
export function sweep(system: string | Scenario, options?: SweepOptions): Promise<SweepRun[] & Noted>;
export async function sweep(system: unknown, ...given: unknown[]): Promise<SweepRun[] & Noted> {
  const { host, noted } = beginCall();
  try {
    const words = readOptions(
      'sweep',
      ['vary', 'seeds', 'until', 'set', 'inputs', 'workers', 'shard', 'promises'],
      given,
    );
    const found = readSystem('sweep', system, words.promises);
    const planned = readSweep(host, found, { ...words, input: words.inputs });
    checkSweep(host.catalogue, planned.plan);
    const { count } = planned.runs;
    if (count > MOST_RUNS)
      throw new UsageError(`sweep returns at most ${MOST_RUNS} runs, not ${count}: divide it with shard.`);
    const runs: SweepRun[] = [];
    await makeRuns(host, planned, [], (summary) => runs.push(madeWith(found, printed(summary))));
    return noted(runs);
  } catch (error) {
    throw forCaller(error);
  }
}

/**
 * The address that opens a run in the playground, paused at its end.
 * @throws UsageError for wrong input, and for a run that no link can hold
 */
export function linkTo(result: Summary, options?: LinkOptions): string;
export function linkTo(result: unknown, ...given: unknown[]): string {
  try {
    return linkToEnd(beginCall().host, result, readOptions('linkTo', ['base', 'scenario'], given));
  } catch (error) {
    throw forCaller(error);
  }
}

/** The host of one call, and the function that adds its notes to its result. */
function beginCall(): { host: Host; noted: <T>(result: T) => T & Noted } {
  const notes: string[] = [];
  const thread = new URL(/* @vite-ignore */ 'thread.js', import.meta.url);
  return {
    host: { catalogue: wholeCatalogue, note: (sentence) => notes.push(sentence), thread },
    noted: <T>(result: T) => Object.defineProperty(result, 'notes', { value: notes }) as T & Noted,
  };
}

/** A copy as JSON has it: an unknown number is null, and nothing is shared with a lab or another result. */
function printed<T>(value: T): T {
  return JSON.parse(JSON.stringify(value)) as T;
}

/** Errors are told apart by their names, because one from a thread has lost its class. */
function forCaller(error: unknown): unknown {
  const isOfInput =
    error instanceof Error && ['ScenarioProblem', 'RunStopped', 'TooMuch'].includes(error.name);
  return isOfInput ? new UsageError(error.message, { cause: error }) : error;
}
