/** `test` and `simulate`: the check of own code, with all that is needed to see its failure again. */
import { writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { check } from '../exercises/check';
import { exercises, type Exercise } from '../exercises/list';
import { momentOfRun } from '../exercises/moment';
import { printedBefore } from '../exercises/printed';
import { PROMISES, scenarioOf } from '../exercises/scenario';
import type { Checking, CheckOptions, CheckPlan, CheckThread, Failure, RunTo } from '../exercises/types';
import { KeptBusy } from '../nodes/own-code/guest/watchdog';
import { oneLine } from '../scenario/guide-result';
import type { Moment } from '../scenario/moment';
import { addressOf, CODE_LINK_CHARS, shortMoment } from '../scenario/moment-link';
import { pack } from '../scenario/pack';
import { recordingName, recordingText } from '../scenario/write-moment';
import { formatInput } from '../scenario/words';
import type { Host } from './host';
import { readBase, readCount, readSeeds, readWorkers } from './options';
import type { Solution } from './solution';
import { inThreads } from './threads';
import type { SimulateResult } from './types';
import { UsageError } from './usage-error';
import { guardThisThread } from './watchdog';

const MOST_SEEDS = 100_000;

interface SimulateWords {
  seeds?: string;
  workers?: string;
  base?: string;
  /** For a recording. */
  folder: string;
  /** Takes the progress in a sentence. */
  onWay?: (says: string) => void;
}

/** By id or number. */
export function exerciseCalled(word: string): Exercise {
  const found = exercises.find(({ id, number }) => id === word.toLowerCase() || number === Number(word));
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
  return inThreads(host, 'check', { ...plan, scenario, invariants: PROMISES }, workers, (threads) =>
    check(plan, threads.map(watched), options),
  );
}

const NO_FAILURE = {
  seed: null,
  faults: [],
  atUs: null,
  traceHash: null,
  cause: null,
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
  const plan = { exercise: exercise.id, program: solution.program };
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
  const { verdict, says = '', figures = [], failure, doubted, busySeed = null } = seen;
  const result: SimulateResult = {
    exercise: exercise.id,
    verdict: verdict === 'passed' || verdict === 'unsure' ? verdict : 'failed',
    says: oneLine(says),
    figures,
    ...NO_FAILURE,
  };
  const wayTo = async (run: RunTo) => {
    const moment = momentOfRun(exercise, solution.program, run);
    const link = addressOf(base, moment.lab, await pack(shortMoment(moment)));
    return link.length <= CODE_LINK_CHARS
      ? { link, recording: null }
      : { link: null, recording: save(moment, words.folder) };
  };
  if (failure) return { ...result, ...factsOf(host, exercise, solution, failure), ...(await wayTo(failure)) };
  if (!doubted) return { ...result, seed: busySeed };
  const faults = doubted.inputs.map(formatInput);
  return { ...result, doubted: { seed: doubted.seed, faults, ...(await wayTo(doubted)) } };
}

function factsOf(host: Host, exercise: Exercise, { program, placeOf }: Solution, failure: Failure) {
  const { seed, inputs, atUs, hash, cause } = failure;
  const placed = ({ says, line }: { says: string; line: number }): string => {
    if (line === 0) return oneLine(says);
    const named = new RegExp(`\\bline ${line}\\b`);
    return oneLine(
      named.test(says) ? says.replace(named, () => placeOf(line)) : `${says} See ${placeOf(line)}.`,
    );
  };
  const endGuard = guardThisThread();
  try {
    return {
      says: placed(failure),
      seed,
      faults: inputs.map(formatInput),
      atUs,
      traceHash: hash,
      cause: cause ? placed(cause) : null,
      printed: printedBefore(host.catalogue, exercise, program, failure).map(oneLine),
    };
  } finally {
    endGuard();
  }
}

/** Writes a recording under a name that no file has. @returns its path */
function save(moment: Moment, folder: string): string {
  for (let copy = 1; ; copy++) {
    const path = join(folder, recordingName(moment).replace('.faultline', copy > 1 ? `-${copy}$&` : '$&'));
    try {
      writeFileSync(path, recordingText(moment), { flag: 'wx' });
      return path;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EEXIST') continue;
      if (folder === tmpdir()) throw error;
      return save(moment, tmpdir());
    }
  }
}
