/** `search`: looks for an outcome in many runs, and reduces the faults of the first run with it. */
import { Searcher, type SearchHit, type SearchPlan } from '../run/search/search';
import { SeedScheduler, shardOf } from '../run/shared/seeds';
import { shrinkFully } from '../run/search/shrink';
import { buildModel } from '../scenario/model/build';
import type { Catalogue } from '../scenario/model/catalogue';
import { outcomesOf, untilUsOf, type Outcome } from '../scenario/lab/outcome';
import { formatInput } from '../scenario/text/words';
import type { Host } from './host';
import { readKnobs } from './knobs';
import { lacksIn } from './notes';
import { readCount, readSeeds, readShard, readUntil, readWorkers } from './options';
import { knobsOf } from './plan';
import type { Subject } from './subject';
import { inThreads } from './threads';
import type { SearchResult } from './types';
import { UsageError } from './usage-error';

export interface SearchWords {
  variant?: string;
  outcome?: string;
  seeds?: string;
  workers?: string;
  shard?: string;
  faults?: string;
  healed?: boolean;
  until?: string;
  set?: readonly string[];
}

const SEEDS = '1..10000';
const FAULTS = '4';
const MOST_FAULTS = 50;

/** Every outcome of a lab. */
export function outcomesFor(catalogue: Catalogue, { scenario, outcomes, invariants }: Subject): Outcome[] {
  return outcomesOf(outcomes, buildModel(catalogue, scenario, {}, scenario.seed, invariants).invariants);
}

export async function searchSubject(
  host: Host,
  found: Subject,
  options: SearchWords,
): Promise<{ plan: SearchPlan; hit: SearchHit | null; result: SearchResult }> {
  const outcome = readOutcome(options.outcome, found.name, outcomesFor(host.catalogue, found));
  const plan: SearchPlan = {
    scenario: found.scenario,
    knobs: { ...knobsOf(found), ...readKnobs(host, found.scenario, options.set ?? []) },
    outcome,
    untilUs: readUntil(options.until, untilUsOf(outcome)),
    maxFaults: readCount('--faults', options.faults ?? FAULTS, 0, MOST_FAULTS),
    healed: options.healed === true,
  };
  const [from, to] = readSeeds(options.seeds ?? SEEDS);
  const { part, of } = readShard(options.shard ?? '1/1');
  const workers = readWorkers(options.workers);
  // The constructor reports problems with the plan before any thread is started.
  const searcher = new Searcher(host.catalogue, plan);
  lacksIn(host.catalogue, found, { knobs: plan.knobs, axes: [], inputs: [] }).forEach(host.note);
  const book = new SeedScheduler<SearchHit>(shardOf(from, to, part, of));
  await inThreads(host, 'search', plan, workers, (threads) =>
    Promise.all(threads.map((thread) => book.workThrough(thread))),
  );
  const hit = book.hit && shrinkFully(searcher, book.hit);
  const { seed = null, atUs = null, inputs = [] } = hit ?? {};
  const result = { outcome: outcome.id, seed, atUs, inputs: inputs.map(formatInput), tried: book.tried };
  return { plan, hit, result };
}

function readOutcome(id: string | undefined, subject: string, outcomes: readonly Outcome[]): Outcome {
  const known = outcomes.map((outcome) => outcome.id).join(', ');
  if (known === '') throw new UsageError(`${subject} has no outcomes to look for.`);
  if (id === undefined) throw new UsageError(`search needs --outcome; ${subject} has ${known}.`);
  const outcome = outcomes.find((one) => one.id === id);
  if (!outcome) throw new UsageError(`${subject} has no outcome called ${id}; it has ${known}.`);
  return outcome;
}
