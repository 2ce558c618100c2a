/** `sweep`: the same run with one or two varied knobs, and many seeds for each point. */
import { figureOf, figuresOf } from '../run/sweeping/figures';
import { markOf, type Shard } from '../run/sweeping/joining';
import { shardOf } from '../run/searching/seeds';
import { checkSweep } from '../run/sweeping/sweep';
import { runAt, runCount, seedCount, variedAt, type SweepPlan } from '../run/sweeping/sweep-plan';
import { spreadOf } from '../run/sweeping/statistics';
import type { RunSummary } from '../run/measuring/view';
import { parseAxis } from '../scenario/axis';
import { builtIn } from '../scenario/parts';
import type { ChartSpec } from '../scenario/types';
import { valueIn } from './knobs';
import { UsageError } from './usage-error';
import { readSeeds, readShard, readWorkers } from './options';
import { readPlan } from './plan';
import { findScenario, type Subject } from './run';
import { SweepTable } from './sweep-table';
import { sweepInThreads } from './threads';

export interface SweepOptions {
  vary?: string[];
  seeds?: string;
  until?: string;
  set?: string[];
  input?: string[];
  workers?: string;
  shard?: string;
  json?: boolean;
}

const SEEDS = '1..20';

/** The charts for a scenario that has none of its own. */
const PLAIN_CHARTS: readonly ChartSpec[] = [
  {
    id: 'throughput',
    title: 'Throughput',
    unit: '/s',
    help: '',
    series: [
      { label: 'ok', metric: 'throughputPerSec', stat: 'rate' },
      { label: 'errors', metric: 'errorsPerSec', stat: 'rate' },
    ],
  },
  {
    id: 'response-time',
    title: 'Response time',
    unit: 'ms',
    help: '',
    series: [
      { label: 'mean', metric: 'responseTimeMs', stat: 'mean' },
      { label: 'p99', metric: 'responseTimeMs', stat: 'p99' },
    ],
  },
];

/**
 * Makes all runs of a sweep and prints one line per run, or a table with one row per point. @param bundle the script
 * of a worker thread
 */
export async function sweepLab(subject: string, options: SweepOptions, bundle: URL): Promise<void> {
  const found = await findScenario(subject);
  const plan = readSweep(subject, found, options);
  const shard = options.shard === undefined ? null : readShard(options.shard);
  const workers = readWorkers(options.workers);
  if (shard && options.json !== true) {
    throw new UsageError('--shard needs --json: merge joins the lines of all shards.');
  }
  checkSweep(builtIn, plan);
  if (options.json === true) await printLines(plan, shard, workers, bundle);
  else await printTable(plan, found.charts ?? PLAIN_CHARTS, workers, bundle);
}

function readSweep(subject: string, found: Subject, options: SweepOptions): SweepPlan {
  const { vary = [] } = options;
  if (vary.length > 2)
    throw new UsageError(`A sweep varies at most two knobs with --vary, not ${vary.length}.`);
  const axes = vary.map((text) => {
    const read = parseAxis(text, valueIn(found.scenario));
    if (!read.ok) throw new UsageError(read.problem);
    return read.value;
  });
  return readPlan(subject, found, options, readSeeds(options.seeds ?? SEEDS), axes);
}

/** Prints the line of each run after the lines of all earlier ones. The lines of a shard contain its mark. */
async function printLines(plan: SweepPlan, shard: Shard | null, workers: number, bundle: URL): Promise<void> {
  const { part, of } = shard ?? { part: 1, of: 1 };
  const mark = shard && markOf(plan, shard);
  const tell = teller();
  const runs = shardOf(0, runCount(plan) - 1, part, of);
  await sweepInThreads(plan, [], runs, workers, bundle, ({ summary, refusals }, run) => {
    tell(refusals);
    process.stdout.write(`${JSON.stringify(mark ? { ...summary, sweep: mark(run) } : summary)}\n`);
  });
}

/**
 * Prints the row of each point after its last seed. The table has no hashes and promises, so the runs leave them out.
 */
async function printTable(
  plan: SweepPlan,
  charts: readonly ChartSpec[],
  workers: number,
  bundle: URL,
): Promise<void> {
  const figures = figuresOf(charts);
  const table = new SweepTable(plan, figures);
  const tell = teller();
  process.stdout.write(table.header());
  let ofPoint: RunSummary[] = [];
  const runs = shardOf(0, runCount(plan) - 1, 1, 1);
  await sweepInThreads(plan, ['hash', 'invariants'], runs, workers, bundle, ({ summary, refusals }, run) => {
    tell(refusals);
    ofPoint.push(summary);
    if (ofPoint.length < seedCount(plan)) return;
    const spreads = figures.map((figure) => spreadOf(ofPoint.map((one) => figureOf(figure, one))));
    process.stdout.write(table.row(variedAt(plan, runAt(plan, run).point), spreads));
    ofPoint = [];
  });
}

/** Reports inputs that had no effect, each sentence once. */
function teller(): (sentences: readonly string[]) => void {
  const told = new Set<string>();
  return (sentences) => {
    for (const sentence of sentences) {
      if (!told.has(sentence)) process.stderr.write(`${sentence}\n`);
      told.add(sentence);
    }
  };
}
