/**
 * Checks the lines of an incident log against plain runs of the kernel. It shares no code with `run/incident/`, and
 * knows neither reasons nor the ids of faults: it only counts requests and reads metrics.
 */
import type { Model } from '../../kernel/model';
import type { Status } from '../../kernel/network/message';
import type { Input } from '../../kernel/shared/input';
import { Simulation } from '../../kernel/simulation';
import type { IncidentBlock, IncidentLog, LineMeasure } from '../../run/incident/log';
import { lineText } from '../../run/shared/incident-text';

const STEP_US = 100_000;

interface PlainRun {
  /** `endUs` is Infinity while a request is in flight. */
  requests: { client: string; startUs: number; endUs: number; status: Status | null }[];
  /** After each step: the totals of the counters, and the gauges. */
  samples: { us: number; counters: Float64Array; gauges: Float64Array }[];
}

export function plainRun(model: Model, inputs: readonly Input[], untilUs: number): PlainRun {
  const sim = new Simulation(model, { without: ['hash'] });
  const { world } = sim;
  const run: PlainRun = { requests: [], samples: [] };
  const open = new Map<string, PlainRun['requests']>();
  world.metrics.warmUpUs = 0;
  sim.setInputs(inputs);
  sim.onRequest = (node, startUs, status) => {
    const key = `${node} ${startUs}`;
    const client = model.nodes[node].id;
    if (status === null) {
      const request = { client, startUs, endUs: Infinity, status };
      run.requests.push(request);
      open.set(key, [...(open.get(key) ?? []), request]);
    } else Object.assign(open.get(key)?.shift() ?? {}, { endUs: world.nowUs, status });
  };
  sim.onEntry = (_code, node, subject) => {
    const change = (subject as { change?: unknown } | null)?.change;
    if (change !== 'crashes' && change !== 'dies' && change !== 'leaves') return;
    for (const request of run.requests)
      if (request.status === null && request.client === model.nodes[node].id)
        Object.assign(request, { endUs: world.nowUs, status: 'lost' });
  };
  for (let us = 0; us < untilUs + STEP_US; us += STEP_US) {
    sim.advance(Math.min(us, untilUs));
    const { counters, counterTotals, gauges } = world.metrics;
    run.samples.push({ us, counters: counters.map((count, i) => count + counterTotals[i]), gauges: gauges.slice() });
  }
  return run;
}

/** How much of what a line measures a run has in the line's interval. */
function amountOf(model: Model, { requests, samples }: PlainRun, measure: LineMeasure): number {
  const { of, names, fromUs, toUs, overUs = 0 } = measure;
  if (of === 'growth' || of === 'peak') {
    const places = names.flatMap((name) => model.catalog.places.get(name) ?? []);
    const values = samples
      .filter(({ us }) => us > fromUs - 2 * STEP_US && us < toUs + STEP_US)
      .map(({ counters, gauges }) =>
        places.reduce((sum, { type, index }) => sum + (type === 'gauge' ? gauges[index] || 0 : counters[index]), 0),
      );
    const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
    if (of === 'growth') return (values.at(-1) ?? 0) - values[0];
    return measure.base === undefined ? mean : mean - values[0];
  }
  return requests.filter(({ client, startUs, endUs, status }) => {
    if (!names.includes(client)) return false;
    if (of === 'slow') return endUs - startUs > overUs && startUs + overUs <= toUs && startUs + overUs > fromUs - 2 * STEP_US;
    const isFailed = status !== null && !['completed', 'degraded', 'cancelled'].includes(status);
    return endUs >= fromUs && endUs <= toUs && (of === 'failed' ? isFailed : status === 'degraded');
  }).length;
}

function subsetsOf<T>(items: readonly T[]): T[][] {
  return items.reduce<T[][]>((subsets, item) => [...subsets, ...subsets.map((some) => [...some, item])], [[]]);
}

export interface MutingResult {
  lines: number;
  /** The lines that go only if other actions are muted too, since each of those would cause the same harm. */
  masked: number;
  problems: string[];
}

/**
 * Muting an action must remove most of each line that stands under it alone. Where another fault would take its place,
 * as when a crashed node is also isolated, that must hold once the other one is muted as well.
 */
export function checkMuting(model: Model, inputs: readonly Input[], untilUs: number, log: IncidentLog): MutingResult {
  const runs = new Map<string, PlainRun>();
  const amountWithout = (blocks: readonly IncidentBlock[], measure: LineMeasure): number => {
    const kept = inputs.filter(({ id }) => !blocks.some((block) => block.inputs.includes(id)));
    const key = kept.map(({ id }) => id).join();
    const run = runs.get(key) ?? plainRun(model, kept, untilUs);
    runs.set(key, run);
    return amountOf(model, run, measure);
  };
  const result: MutingResult = { lines: 0, masked: 0, problems: [] };
  for (const block of log.blocks) {
    for (const line of block.lines) {
      const { measure, isCombined } = line;
      if (!measure || isCombined) continue;
      const others = log.blocks.filter((other) => other !== block);
      const stated = measure.count - (measure.base ?? 0);
      const witness = subsetsOf(others).find((muted) => {
        const without = amountWithout([block, ...muted], measure);
        const total = measure.of === 'peak' && muted.length === 0 ? stated : amountWithout(muted, measure);
        return 2 * (total - without) > Math.min(stated, total) && total > 0;
      });
      result.lines++;
      if (witness && witness.length > 0) result.masked++;
      if (!witness)
        result.problems.push(
          `“${lineText(line)}”: ${amountWithout([], measure)} with the action, ${amountWithout([block], measure)} without`,
        );
    }
  }
  return result;
}
