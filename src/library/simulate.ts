/** `test` and `simulate`: the check of own code, with all that is needed to see its failure again. */
import { check } from '../exercises/shared/check';
import { toleratingSlowExtensions } from '../exercises/shared/threads';
import { NO_EXTENT } from '../exercises/shared/extent';
import { FAULT_KINDS } from '../exercises/shared/faults';
import { limitsNamesOf, noChallengeText } from '../exercises/shared/glomers';
import { exercises, type Exercise } from '../exercises/shared/list';
import { momentOfRun } from '../exercises/shared/moment';
import { printedBefore } from '../exercises/runs/printed';
import { INVARIANTS, scenarioOf } from '../exercises/shared/scenario';
import { LIMITS_NAMES, termsOf, WAIT_SEC, withTerms, type LimitsName } from '../exercises/shared/terms';
import type {
  Checking,
  CheckJob,
  CheckOptions,
  CheckPlan,
  CheckThread,
  Failure,
  FaultKind,
  RunTo,
} from '../exercises/shared/types';
import { US_PER_S } from '../kernel/shared/time';
import { KeptBusy } from '../nodes/own-code/shared/watchdog';
import { oneLine } from '../scenario/formats/results/guide-result';
import { formatInput } from '../scenario/text/words';
import { hintsOn } from './hints';
import { splitList } from '../scenario/text/list';
import { parseDurationUs, readWhole } from '../scenario/text/number';
import type { Host } from './host';
import { readBase, readCount, readSeeds, readWorkers } from './options';
import type { Solution } from './solution';
import { inThreads } from './threads';
import type { SimulateResult } from './types';
import { UsageError } from './usage-error';
import { guardThisThread } from './watchdog';
import { wayTo } from './way-to';

const MOST_SEEDS = 100_000;

interface SimulateWords {
  seeds?: string;
  /** Each may be a list with commas. */
  without?: readonly string[];
  wait?: string;
  limits?: string;
  workers?: string;
  base?: string;
  /** For a recording. */
  folder: string;
  /** Takes the progress in a sentence. */
  onWay?: (says: string) => void;
}

/** By id or number. */
export function exerciseCalled(word: string): Exercise {
  const found = exercises.find(({ id, number }) => id === word.toLowerCase() || number === readWhole(word));
  if (found) return found;
  const all = exercises.map(({ id }) => id).join(', ');
  throw new UsageError(`There is no exercise called ${word}; there are ${all}, or 1 to ${exercises.length}.`);
}

function seedsIn(text: string | undefined): CheckOptions {
  if (text === undefined) return {};
  if (!text.includes('..')) return { seeds: readCount('--seeds', text, 1, MOST_SEEDS) };
  const [from, to] = readSeeds(text);
  if (to - from >= MOST_SEEDS)
    throw new UsageError(`A check has at most ${MOST_SEEDS} seeds, not "${text}".`);
  return { firstSeed: from, seeds: to - from + 1 };
}

function waitSecIn(text: string): number {
  const { least, most } = WAIT_SEC;
  const seconds = (parseDurationUs(text) ?? NaN) / US_PER_S;
  if (seconds >= least && seconds <= most) return seconds;
  throw new UsageError(`--wait must be a duration from ${least}s to ${most}s, such as 10s, not "${text}".`);
}

function kindsIn(lists: readonly string[]): FaultKind[] {
  const words = lists.flatMap((list) => splitList(list.toLowerCase()));
  const unknown = words.find((word) => !FAULT_KINDS.some((kind) => kind === word));
  if (unknown === undefined) return FAULT_KINDS.filter((kind) => words.includes(kind));
  throw new UsageError(
    `There is no kind of fault called "${unknown}"; --without takes ${FAULT_KINDS.join(', ')}.`,
  );
}

function limitsIn(exercise: Exercise, text: string): LimitsName {
  const name = LIMITS_NAMES.find((one) => one === text.toLowerCase());
  if (!name)
    throw new UsageError(
      `--limits takes glomers, or glomers-3d for thrift, where glomers is 3e; not "${text}".`,
    );
  if (!limitsNamesOf(exercise).includes(name)) throw new UsageError(noChallengeText(exercise));
  return name;
}

/** An option replaces what the last line of the code says. */
function planOf(exercise: Exercise, { program }: Solution, words: SimulateWords): Required<CheckPlan> {
  const own = termsOf(program);
  const without = kindsIn(words.without ?? own.without);
  const waitSec = words.wait === undefined ? own.waitSec : waitSecIn(words.wait);
  const asked = words.limits ?? own.limits;
  const limits = asked === undefined ? undefined : limitsIn(exercise, asked);
  return { exercise: exercise.id, program: withTerms(program, { waitSec, without, limits }), without };
}

/** One run in a thread of its own; null when the watchdog has stopped it. */
async function runOnce(host: Host, plan: CheckPlan, job: CheckJob) {
  const scenario = scenarioOf(exerciseCalled(plan.exercise), plan.program);
  try {
    return await inThreads(host, 'check', { ...plan, scenario, invariants: INVARIANTS }, 1, ([thread]) =>
      thread(job),
    );
  } catch (error) {
    if (error instanceof KeptBusy) return null;
    throw error;
  }
}

/** Rejects with `KeptBusy` when the watchdog has stopped the code. @param onAlarm gets the seed of that run */
export function checkCode(
  host: Host,
  plan: CheckPlan,
  options: CheckOptions,
  workers = readWorkers(),
  onAlarm?: (seed: number) => void,
): Promise<Checking> {
  const scenario = scenarioOf(exerciseCalled(plan.exercise), plan.program);
  const watched =
    (thread: CheckThread): CheckThread =>
    (job) =>
      thread(job).catch((error: unknown) => {
        if (error instanceof KeptBusy) onAlarm?.(job.seed);
        throw error;
      });
  return inThreads(host, 'check', { ...plan, scenario, invariants: INVARIANTS }, workers, (threads) =>
    check(plan, threads.map(toleratingSlowExtensions).map(watched), options),
  );
}

const NO_FAILURE = {
  seed: null,
  faults: [],
  atUs: null,
  traceHash: null,
  cause: null,
  hints: [],
  printed: [],
  link: null,
  recording: null,
};

/** The catalogue of the host must have the parts of the exercise. */
export async function simulateSolution(
  host: Host,
  exercise: Exercise,
  solution: Solution,
  words: SimulateWords,
): Promise<SimulateResult> {
  const [seeds, workers, base] = [seedsIn(words.seeds), readWorkers(words.workers), readBase(words.base)];
  const plan = planOf(exercise, solution, words);
  const { program, without } = plan;
  const seen: Partial<Checking> & { busySeed?: number } = {};
  const onChange = (now: Checking): void => {
    Object.assign(seen, now);
    words.onWay?.(
      oneLine(now.failure ? `Seed ${now.failure.seed} has failed. Shrinking its faults…` : now.says),
    );
  };
  try {
    await checkCode(host, plan, { ...seeds, onChange }, workers, (seed) => (seen.busySeed ??= seed));
  } catch (error) {
    // A failure that was found before still counts.
    if (!(error instanceof KeptBusy)) throw error;
    seen.says = error.message;
  }
  const {
    verdict,
    says = '',
    figures = [],
    tried = {},
    extent = NO_EXTENT,
    warnings = [],
    failure,
    doubted,
    busySeed = null,
  } = seen;
  const result: SimulateResult = {
    exercise: exercise.id,
    verdict: verdict === 'passed' || verdict === 'unsure' ? verdict : 'failed',
    says: solution.placed(oneLine(says)),
    without: [...without],
    waitSec: termsOf(program).waitSec,
    limits: termsOf(program).limits ?? null,
    figures,
    tried,
    extent,
    warnings: warnings.map(({ text }) => solution.placed(oneLine(text))),
    ...NO_FAILURE,
  };
  const wayOf = (run: RunTo) => wayTo(momentOfRun(exercise, program, run), base, words.folder);
  if (failure) {
    const hints = await hintsOn(exercise, plan, failure, (other, job) => runOnce(host, other, job));
    return {
      ...result,
      ...factsOf(host, exercise, { ...solution, program }, failure),
      hints,
      ...(await wayOf(failure)),
    };
  }
  if (!doubted) return { ...result, seed: busySeed };
  const faults = doubted.inputs.map(formatInput);
  return { ...result, doubted: { seed: doubted.seed, faults, ...(await wayOf(doubted)) } };
}

function factsOf(host: Host, exercise: Exercise, { program, placed }: Solution, failure: Failure) {
  const { seed, inputs, atUs, hash, cause } = failure;
  const told = ({ says, line }: { says: string; line: number }): string =>
    placed(
      oneLine(line === 0 || new RegExp(`\\bline ${line}\\b`).test(says) ? says : `${says} See line ${line}.`),
    );
  const endGuard = guardThisThread();
  try {
    return {
      says: told(failure),
      seed,
      faults: inputs.filter((input) => input.atUs <= atUs).map(formatInput),
      atUs,
      traceHash: hash,
      cause: cause ? told(cause) : null,
      printed: printedBefore(host.catalogue, exercise, program, failure).map((line) => placed(oneLine(line))),
    };
  } finally {
    endGuard();
  }
}
