/** Prints a sweep: one line per run, or a table with one row per point. */
import type { Host } from '../library/host';
import type { Subject } from '../library/subject';
import { makeRuns, readSweep, type Sweep, type SweepWords } from '../library/sweep';
import { UsageError } from '../library/usage-error';
import { scopeOfRun } from '../library/variant';
import { figureValue, figuresOf } from '../run/shared/sweep/figures';
import { checkSweep, modelAt } from '../run/sweep/sweep';
import { runAt, seedCount, variedKnobsAt } from '../run/shared/sweep/sweep-plan';
import { sampleStatistics } from '../run/shared/sweep/statistics';
import { signalSourcesOf } from '../run/metrics/scope';
import { signalFiguresOf } from '../scenario/lab/signal-figures';
import { write } from './note';
import { findScenario } from './subject';
import { SweepTable } from './sweep-table';

export async function sweepLab(
  host: Host,
  subject: string,
  options: SweepWords & { json?: boolean },
): Promise<void> {
  const found = await findScenario(subject, options.variant);
  const sweep = readSweep(host, found, options);
  if (sweep.shard && options.json !== true)
    throw new UsageError('--shard needs --json: merge joins the lines of all shards.');
  checkSweep(host.catalogue, sweep.plan);
  if (options.json === true)
    await makeRuns(host, sweep, [], (summary) => {
      write(`${JSON.stringify(summary)}\n`);
    });
  else await printTable(host, sweep, found);
}

/**
 * Prints the row of each point after its last seed. The table has no hashes and invariants, so the runs leave them out.
 */
async function printTable(host: Host, sweep: Sweep, found: Subject): Promise<void> {
  const [{ charts }, scope] = [found, scopeOfRun(host.catalogue, found, sweep.plan)];
  const plan = { ...sweep.plan, scope };
  const model = modelAt(host.catalogue, plan, 0);
  const has = {
    requests: model.nodes.some(({ kind }) => kind.isSource),
    cache: signalSourcesOf(model, scope).lookups.length > 0,
  };
  const figures = [...signalFiguresOf(has), ...figuresOf(charts ?? [])];
  const table = new SweepTable(plan, figures);
  write(table.header());
  let ofPoint: number[][] = [];
  await makeRuns(host, { ...sweep, plan }, ['hash', 'invariants'], (summary, run, signals) => {
    ofPoint.push(figures.map((figure) => figureValue(figure, summary, signals)));
    if (ofPoint.length < seedCount(plan)) return;
    const spreads = figures.map((_, i) => sampleStatistics(ofPoint.map((values) => values[i])));
    write(table.row(variedKnobsAt(plan, runAt(plan, run).point), spreads));
    ofPoint = [];
  });
}
