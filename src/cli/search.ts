/** `search`: looks for an outcome in many runs, and reduces the faults of the first run with it. */
import { Searcher, type Hit, type SearchPlan } from '../run/searching/search';
import { shardOf } from '../run/searching/seeds';
import { shrunk } from '../run/searching/shrink';
import { buildModel } from '../scenario/build';
import { foundSentence, notFoundSentence, outcomesOf, untilUsOf, type Outcome } from '../scenario/outcome';
import { builtIn } from '../scenario/parts';
import { formatInput, quoted } from '../scenario/words';
import { COMMAND } from './command';
import { readKnobs } from './knobs';
import { lacksIn } from './notes';
import { note, UsageError } from './usage-error';
import { readCount, readSeeds, readShard, readWorkers } from './options';
import { knobsOf, nameOf } from './plan';
import { findScenario, readUntil, type Subject } from './run';
import { searchInThreads } from './threads';

export interface SearchOptions {
  outcome?: string;
  seeds?: string;
  workers?: string;
  shard?: string;
  faults?: string;
  healed?: boolean;
  until?: string;
  set?: string[];
  json?: boolean;
}

const SEEDS = '1..10000';
const FAULTS = '4';
const MOST_FAULTS = 50;

/** Every outcome of a lab. */
export function outcomesFor({ scenario, outcomes, invariants }: Subject): Outcome[] {
  return outcomesOf(outcomes, buildModel(builtIn, scenario, {}, scenario.seed, invariants).invariants);
}

/**
 * Searches and prints the result. The exit code is 1 when nothing was found. @param bundle the script of a worker
 * thread
 */
export async function searchLab(subject: string, options: SearchOptions, bundle: URL): Promise<void> {
  const found = await findScenario(subject);
  const outcome = readOutcome(options.outcome, subject, outcomesFor(found));
  const plan: SearchPlan = {
    scenario: found.scenario,
    knobs: { ...knobsOf(found), ...readKnobs(found.scenario, options.set ?? []) },
    outcome,
    untilUs: readUntil(options.until, untilUsOf(outcome)),
    maxFaults: readCount('--faults', options.faults ?? FAULTS, 0, MOST_FAULTS),
    healed: options.healed === true,
  };
  const [from, to] = readSeeds(options.seeds ?? SEEDS);
  const { part, of } = readShard(options.shard ?? '1/1');
  const workers = readWorkers(options.workers);
  // The constructor reports problems with the plan before any thread is started.
  const searcher = new Searcher(builtIn, plan);
  lacksIn(found, { knobs: plan.knobs, axes: [], inputs: [] }).forEach(note);
  const book = await searchInThreads(plan, shardOf(from, to, part, of), workers, bundle);
  const hit = book.hit && shrunk(searcher, book.hit);
  process.stdout.write(
    options.json === true
      ? asJson(outcome, hit, book.tried)
      : asText(nameOf(subject, found), plan, hit, book.tried),
  );
  if (!hit) process.exitCode = 1;
}

function asJson({ id }: Outcome, hit: Hit | null, tried: number): string {
  const { seed = null, atUs = null, inputs = [] } = hit ?? {};
  return `${JSON.stringify({ outcome: id, seed, atUs, inputs: inputs.map(formatInput), tried }, null, 2)}\n`;
}

/** The result in words, with the command that repeats the run. */
function asText(subject: string, { outcome, knobs }: SearchPlan, hit: Hit | null, tried: number): string {
  if (!hit) return `${notFoundSentence(outcome, tried)}\n`;
  const words = [
    `--seed ${hit.seed}`,
    `--until ${Math.ceil(hit.atUs / 1000) + 1}ms`,
    ...Object.entries(knobs).map(([knob, value]) => `--set ${quoted(`${knob}=${String(value)}`)}`),
    ...hit.inputs.map((input) => `--input ${quoted(formatInput(input))}`),
  ];
  return `${foundSentence(outcome, hit, tried)}\n${COMMAND} run ${quoted(subject)} ${words.join(' ')}\n`;
}

function readOutcome(id: string | undefined, subject: string, outcomes: readonly Outcome[]): Outcome {
  const known = outcomes.map((outcome) => outcome.id).join(', ');
  if (known === '') throw new UsageError(`${subject} has no outcomes to look for.`);
  if (id === undefined) throw new UsageError(`search needs --outcome; ${subject} has ${known}.`);
  const outcome = outcomes.find((one) => one.id === id);
  if (!outcome) throw new UsageError(`${subject} has no outcome called ${id}; it has ${known}.`);
  return outcome;
}
