/** The public API of the `faultline` package. Results are what the command line prints with `--json`, and `notes`. */
import { tmpdir } from 'node:os';
import { checkSweep } from '../run/sweep/sweep';
import { OF_COMPARE, OWN_NAME, readOptions, readSimulate, readSystem } from './arguments';
import { labOf, lessonOf, wholeCatalogue } from './at-hand';
import { CheckFailed } from './check-failed';
import { compareResultOf, readComparison, runComparison } from './compare';
import type { CompareOptions, CompareResult } from './compare-types';
import type { Host } from './host';
import { listLabs } from './labs';
import { linkToEnd, madeWith } from './link';
import { runSubject } from './run';
import { searchSubject } from './search';
import { exerciseCalled, simulateSolution } from './simulate';
import { simulatedText } from './simulated-text';
import { solutionAt, solutionIn } from './solution';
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
  SimulateOptions,
  SimulateResult,
  Summary,
  SweepOptions,
  SweepRun,
} from './types';
import { UsageError } from './usage-error';
import { alarmIn, guardThisThread } from './watchdog';

export type * from './compare-types';
export type * from './types';
export { CheckFailed, UsageError };

/** The summaries of a sweep are all in memory. */
const MOST_RUNS = 10_000;

/** All labs. */
export function labs(): LabInfo[];
export function labs(...given: unknown[]): LabInfo[] {
  if (given.length > 0) throw new UsageError('labs takes no arguments.');
  return printed(listLabs(lessonOf));
}

/**
 * Runs a lab, such as `raft`, or a scenario. The same arguments always give the same result.
 * @throws UsageError for wrong input
 */
export function run(system: string | Scenario, options?: RunOptions): RunResult & Noted;
export function run(system: unknown, ...given: unknown[]): RunResult & Noted {
  const { host, noted } = beginCall();
  const endGuard = guardThisThread();
  try {
    const words = readOptions(
      'run',
      ['seed', 'until', 'set', 'inputs', 'promises', 'signals', 'variant'],
      given,
    );
    const found = readSystem('run', system, words);
    const { result } = runSubject(host, found, { ...words, input: words.inputs });
    return noted(madeWith(found, printed(result)));
  } catch (error) {
    throw forCaller(error);
  } finally {
    endGuard();
  }
}

/**
 * Runs many seeds with random faults until an outcome occurs, and removes the faults that it does not need.
 * Rejects with a `UsageError` for wrong input.
 */
export function search(system: string | Scenario, options: SearchOptions): Promise<SearchResult & Noted>;
export async function search(system: unknown, ...given: unknown[]): Promise<SearchResult & Noted> {
  const { host, noted } = beginCall();
  const endGuard = guardThisThread();
  try {
    const words = readOptions(
      'search',
      ['outcome', 'seeds', 'shard', 'workers', 'faults', 'healed', 'until', 'set', 'promises', 'variant'],
      given,
    );
    const found = readSystem('search', system, words);
    if (found.name === OWN_NAME && found.invariants.length === 0)
      throw new UsageError('A scenario has no outcomes to look for without the option promises.');
    return noted((await searchSubject(host, found, words)).result);
  } catch (error) {
    throw forCaller(error);
  } finally {
    endGuard();
  }
}

/**
 * Runs every value of up to two knobs with every seed. The first knob changes slowest, and the seed fastest.
 * Rejects with a `UsageError` for wrong input.
 */
export function sweep(
  system: string | Scenario,
  options?: SweepOptions,
): Promise<(SweepRun & Noted)[] & Noted>;
export async function sweep(system: unknown, ...given: unknown[]): Promise<(SweepRun & Noted)[] & Noted> {
  const { host, noted } = beginCall();
  const endGuard = guardThisThread();
  try {
    const words = readOptions(
      'sweep',
      ['vary', 'seeds', 'until', 'set', 'inputs', 'workers', 'shard', 'promises', 'variant'],
      given,
    );
    const found = readSystem('sweep', system, words);
    const planned = readSweep(host, found, { ...words, input: words.inputs });
    checkSweep(host.catalogue, planned.plan);
    const { count } = planned.runs;
    if (count > MOST_RUNS)
      throw new UsageError(`sweep returns at most ${MOST_RUNS} runs, not ${count}: divide it with shard.`);
    const runs: SweepRun[] = [];
    await makeRuns(host, planned, [], (summary) => runs.push(madeWith(found, printed(summary))));
    // JSON leaves out the fields of a list, so each run has the notes too.
    return noted(runs.map(noted));
  } catch (error) {
    throw forCaller(error);
  } finally {
    endGuard();
  }
}

/**
 * Runs every variant of a lab in each of its situations, and marks the best and the worst of each.
 * Rejects with a `UsageError` for wrong input.
 */
export function compare(lab: string, options?: CompareOptions): Promise<CompareResult & Noted>;
export async function compare(name: unknown, ...given: unknown[]): Promise<CompareResult & Noted> {
  const { host, noted } = beginCall();
  try {
    if (typeof name !== 'string') throw new UsageError('compare needs the name of a lab, such as "retries".');
    const words = readOptions(
      'compare',
      ['set', 'with', 'situation', 'vary', 'seeds', 'workers'],
      given,
      OF_COMPARE,
    );
    const plan = readComparison(host, name, labOf(name), lessonOf(name), words);
    return noted(compareResultOf(name, plan.comparison, await runComparison(host, plan, words)));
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

/**
 * Runs your own node under the faults of an exercise, with many seeds. Rejects with a `CheckFailed` unless it passes,
 * and with a `UsageError` for wrong input.
 */
export function simulate(options: SimulateOptions): Promise<SimulateResult>;
export async function simulate(...given: unknown[]): Promise<SimulateResult> {
  const { file, code, language, ...words } = readSimulate(given);
  if (words.exercise === undefined)
    throw new UsageError('simulate needs the option exercise, such as "echo".');
  const exercise = exerciseCalled(words.exercise);
  if ((file === undefined) === (code === undefined))
    throw new UsageError('simulate needs either the option file or the option code.');
  if (file !== undefined && language)
    throw new UsageError('The option language is for code: a file has its ending.');
  const solution = await (file === undefined ? solutionIn(code ?? '', language ?? 'js') : solutionAt(file));
  const result = printed(
    await simulateSolution(beginCall().host, exercise, solution, { ...words, folder: tmpdir() }),
  );
  if (result.verdict === 'passed') return result;
  throw new CheckFailed(
    simulatedText(result, words.base === undefined ? 'npx --no-install faultline' : null),
    result,
  );
}

/** The host of one call, and the function that adds its notes to its result. */
function beginCall(): { host: Host; noted: <T extends object>(result: T) => T & Noted } {
  const notes: string[] = [];
  const thread = new URL(/* @vite-ignore */ 'thread.js', import.meta.url);
  return {
    host: { catalogue: wholeCatalogue, note: (sentence) => notes.push(sentence), thread },
    noted: (result) => Object.assign(result, { notes: [...notes] }),
  };
}

/** A copy as JSON has it: an unknown number is null, and nothing is shared with a lab or another result. */
function printed<T>(value: T): T {
  return JSON.parse(JSON.stringify(value)) as T;
}

/** Errors are told apart by their names, because one from a thread has lost its class. */
function forCaller(error: unknown): unknown {
  const alarm = alarmIn(error);
  if (alarm) return new UsageError(alarm.message, { cause: error });
  const isOfInput =
    error instanceof Error && ['ScenarioProblem', 'RunStopped', 'TooMuch'].includes(error.name);
  return isOfInput ? new UsageError(error.message, { cause: error }) : error;
}
