/** Prints a sweep: one line per run, or a table with one row per point. */
import type { Host } from '../library/host';
import { makeRuns, readSweep, type Sweep, type SweepWords } from '../library/sweep';
import { UsageError } from '../library/usage-error';
import { figureOf, figuresOf } from '../run/sweep/figures';
import { checkSweep } from '../run/sweep/sweep';
import { runAt, seedCount, variedAt } from '../run/sweep/sweep-plan';
import { spreadOf } from '../run/sweep/statistics';
import type { RunSummary } from '../run/metrics/view';
import type { ChartSpec } from '../scenario/types';
import { write } from './note';
import { findScenario } from './subject';
import { SweepTable } from './sweep-table';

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

export async function sweepLab(
  host: Host,
  subject: string,
  options: SweepWords & { json?: boolean },
): Promise<void> {
  const found = await findScenario(subject);
  const sweep = readSweep(host, found, options);
  if (sweep.shard && options.json !== true)
    throw new UsageError('--shard needs --json: merge joins the lines of all shards.');
  checkSweep(host.catalogue, sweep.plan);
  if (options.json === true)
    await makeRuns(host, sweep, [], (summary) => {
      write(`${JSON.stringify(summary)}\n`);
    });
  else await printTable(host, sweep, found.charts ?? PLAIN_CHARTS);
}

/**
 * Prints the row of each point after its last seed. The table has no hashes and promises, so the runs leave them out.
 */
async function printTable(host: Host, sweep: Sweep, charts: readonly ChartSpec[]): Promise<void> {
  const { plan } = sweep;
  const figures = figuresOf(charts);
  const table = new SweepTable(plan, figures);
  write(table.header());
  let ofPoint: RunSummary[] = [];
  await makeRuns(host, sweep, ['hash', 'invariants'], (summary, run) => {
    ofPoint.push(summary);
    if (ofPoint.length < seedCount(plan)) return;
    const spreads = figures.map((figure) => spreadOf(ofPoint.map((one) => figureOf(figure, one))));
    write(table.row(variedAt(plan, runAt(plan, run).point), spreads));
    ofPoint = [];
  });
}
