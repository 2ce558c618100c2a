/** `sweep`: the same run with one or two varied knobs, and many seeds for each point. */
import type { Signals } from '../run/metrics/signals';
import type { RunSummary } from '../run/metrics/view';
import { shardOf, type Seeds } from '../run/shared/seeds';
import { createShardTagger, type ShardTag, type Shard } from '../run/sweep/shards';
import { ReorderBuffer, type SkippedFeatures, type SweepRunResult } from '../run/sweep/sweep';
import { runCount, type SweepPlan } from '../run/shared/sweep/sweep-plan';
import { buildModel } from '../scenario/model/build';
import { readerOf } from '../scenario/model/typed-input';
import type { Host } from './host';
import { readVaried, splitVaried, type Varied } from './knobs';
import { readSeeds, readShard, readWorkers } from './options';
import { readPlan, type PlanWords } from './plan';
import type { Subject } from './subject';
import { inThreads } from './threads';
import { UsageError } from './usage-error';

export interface SweepWords extends PlanWords {
  vary?: readonly Varied[];
  seeds?: string;
  workers?: string;
  shard?: string;
}

export interface Sweep {
  plan: SweepPlan;
  shard: Shard | null;
  /** The runs of the shard, by their indexes in the whole sweep. */
  runs: Seeds;
  workers: number;
}

const SEEDS = '1..20';

/** Reads a sweep. `checkSweep` checks its points. */
export function readSweep(host: Host, found: Subject, options: SweepWords): Sweep {
  const { vary = [] } = options;
  if (vary.length > 2)
    throw new UsageError(`A sweep varies at most two settings with --vary, not ${vary.length}.`);
  const axes = vary.map(splitVaried).map(([target, list]) => {
    if (target === '' || list === undefined)
      throw new UsageError(
        `"${target}" varies nothing: it must look like lb.strategy=roundRobin,powerOfTwo or servers.present=2..6:2.`,
      );
    const reader = readerOf(buildModel(host.catalogue, found.scenario), target);
    return { target, values: readVaried(host, reader, list) };
  });
  const plan = readPlan(host, found, options, readSeeds(options.seeds ?? SEEDS), axes);
  const shard = options.shard === undefined ? null : readShard(options.shard);
  const workers = readWorkers(options.workers);
  return { plan, shard, workers, runs: shardOf(0, runCount(plan) - 1, shard?.part ?? 1, shard?.of ?? 1) };
}

/**
 * Makes the runs. Each sentence on an input without an effect is noted once.
 * @param take receives the summaries in their order. Those of a shard have its mark.
 */
export async function makeRuns(
  host: Host,
  { plan, shard, runs, workers }: Sweep,
  without: SkippedFeatures,
  take: (summary: RunSummary & { sweep?: ShardTag }, run: number, signals?: Signals) => void,
): Promise<void> {
  const mark = shard && createShardTagger(plan, shard);
  const told = new Set<string>();
  const runAt = (place: number): number => runs.from + place * runs.step;
  const inOrder = new ReorderBuffer<SweepRunResult>(({ summary, refusals, signals }, place) => {
    const run = runAt(place);
    for (const sentence of refusals) {
      if (!told.has(sentence)) host.note(sentence);
      told.add(sentence);
    }
    take(mark ? { ...summary, sweep: mark(run) } : summary, run, signals);
  });
  let given = 0;
  const workOff = async (thread: (run: number) => Promise<SweepRunResult>): Promise<void> => {
    while (given < runs.count) {
      const place = given++;
      inOrder.add(place, await thread(runAt(place)));
    }
  };
  const count = Math.max(1, Math.min(workers, runs.count));
  await inThreads(host, 'sweep', { ...plan, without }, count, (threads) => Promise.all(threads.map(workOff)));
}
