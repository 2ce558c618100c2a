/**
 * A fan-out over leaves on the real node kinds, with links that take no time. One unit of time is the mean service
 * time. Measured in twenty batches after a tenth of warm-up, as ground truths ask.
 */
import { bucketMiddle, copyHistogram, quantile, type Histogram } from '../../../kernel/metrics/histogram';
import type { ParamValues } from '../../../kernel/shared/params';
import { Simulation } from '../../../kernel/simulation';
import { conservationProblems } from '../../../kernel/testing/conservation';
import { buildModel } from '../../../scenario/model/build';
import { builtIn } from '../../../scenario/model/parts';
import type { Scenario, ScenarioNode } from '../../../scenario/system/types';
import { gaugeArea, placeIn, type Estimate } from '../../testing/queueing';

/** As good as unlimited: no run comes near. */
const UNLIMITED = 1_000;

export type Tree = {
  /** Requests, and how many come in a unit of time. */
  requests: number;
  rate: number;
  unitMs?: number;
  leaves?: number;
  root?: ParamValues;
  leaf?: ParamValues;
  /** Times, in units: how large a share is longer. */
  longerThan?: number;
  seed?: number;
};

function scenarioOf({ rate, unitMs = 10, leaves = 1, root, leaf, seed = 1 }: Tree): Scenario {
  const ids = Array.from({ length: leaves }, (_, i) => `l${i + 1}`);
  const ratePerSec = (rate * 1_000) / unitMs;
  const served = {
    workers: UNLIMITED,
    queueCapacity: 1_000_000,
    serviceTimeMs: unitMs,
    serviceShape: 'exponential',
  };
  return {
    version: 2,
    title: 'A fan-out',
    seed,
    pace: 1,
    nodes: [
      { id: 'clients', kind: 'traffic-source', at: [0, 0], params: { to: 'root', ratePerSec, timeoutMs: 0 } },
      {
        id: 'root',
        kind: 'fan-out',
        at: [0, 0],
        params: { leaves: 'leaves', replicas: 1, partTimeoutMs: 0, ...root },
      },
      ...ids.map((id): ScenarioNode => ({
        id,
        kind: 'leaf',
        group: 'leaves',
        at: [0, 0],
        params: { ...served, ...leaf },
      })),
    ],
    links: [{ between: ['clients', 'root'] }, ...ids.map((id) => ({ between: ['root', id] as const }))],
  };
}

const BATCHES = 20;

/** The sums of a run up to a moment: times of whole answers and of parts, parts asked for, and copies. */
type Sums = {
  whole: Histogram;
  part: Histogram;
  asked: number;
  copies: number;
};

function sumsOf(sim: Simulation): Sums {
  const { counters, histograms } = sim.world.metrics;
  return {
    whole: copyHistogram(histograms[placeIn(sim, 'root.responseTimeMs')]),
    part: copyHistogram(histograms[placeIn(sim, 'root.partTimeMs')]),
    asked: counters[placeIn(sim, 'root.asked')],
    copies: counters[placeIn(sim, 'root.copies')],
  };
}

/** The values that came into a histogram between two looks. */
function between(from: Histogram, to: Histogram): Histogram {
  const counts = to.counts.slice();
  const shift = from.base - to.base;
  for (const [i, count] of from.counts.entries()) if (count > 0) counts[i + shift] -= count;
  return { ...to, counts, count: to.count - from.count, sum: to.sum - from.sum };
}

type Measure = (from: Sums, to: Sums) => number;
export type FannedName =
  | 'whole'
  | 'wholeP50'
  | 'wholeP99'
  | 'wholeSlow'
  | 'part'
  | 'partP99'
  | 'partP999'
  | 'partSlow'
  | 'copies';

/** A measured run: estimates by name, and what is wrong with its books. */
export type Fanned = {
  estimates: Record<FannedName, Estimate>;
  problems: string[];
  /** Mean number of requests at a leaf in each batch. */
  atLeaf: number[];
};

export function fanOut(tree: Tree): Fanned {
  const { requests, rate, unitMs = 10, leaves = 1, longerThan = 0 } = tree;
  const unitUs = unitMs * 1_000;
  const sim = new Simulation(buildModel(builtIn, scenarioOf(tree)), {
    without: ['windows', 'hash', 'invariants'],
  });
  const batchUs = Math.round((requests / rate / BATCHES) * unitUs);
  const startUs = 2 * batchUs;
  const load = (us: number): number => {
    let area = 0;
    for (let i = 1; i <= leaves; i++)
      area += gaugeArea(sim, `l${i}.queueLength`, us) + gaugeArea(sim, `l${i}.busyWorkers`, us);
    return area / leaves;
  };
  sim.advance(startUs);
  const sums = [sumsOf(sim)];
  const areas = [load(startUs)];
  for (let i = 1; i <= BATCHES; i++) {
    const us = startUs + i * batchUs;
    sim.advance(us);
    sums.push(sumsOf(sim));
    areas.push(load(us));
  }
  const of =
    (which: 'whole' | 'part', read: (histogram: Histogram) => number): Measure =>
    (from, to) =>
      read(between(from[which], to[which]));
  const mean = ({ sum, count }: Histogram): number => sum / count / unitMs;
  const at = (q: number) => (histogram: Histogram) => quantile(histogram, q) / unitMs;
  const measures: Record<FannedName, Measure> = {
    whole: of('whole', mean),
    wholeP50: of('whole', at(0.5)),
    wholeP99: of('whole', at(0.99)),
    wholeSlow: of('whole', (histogram) => shareAbove(histogram, longerThan * unitMs)),
    part: of('part', mean),
    partP99: of('part', at(0.99)),
    partP999: of('part', at(0.999)),
    partSlow: of('part', (histogram) => shareAbove(histogram, longerThan * unitMs)),
    copies: (from, to) => (to.copies - from.copies) / (to.asked - from.asked),
  };
  const estimates = Object.fromEntries(
    Object.entries(measures).map(([name, measure]) => [name, estimate(measure, sums)]),
  ) as Fanned['estimates'];
  const atLeaf = areas.slice(1).map((area, i) => (area - areas[i]) / batchUs);
  return { estimates, problems: conservationProblems(sim), atLeaf };
}

function estimate(measure: Measure, sums: readonly Sums[]): Estimate {
  const values = sums.slice(1).map((to, i) => measure(sums[i], to));
  const centre = values.reduce((sum, value) => sum + value, 0) / BATCHES;
  const spread = values.reduce((sum, value) => sum + (value - centre) * (value - centre), 0) / (BATCHES - 1);
  return { value: measure(sums[0], sums[BATCHES]), error: Math.sqrt(spread / BATCHES) };
}

/** Share of values above a limit that lies where there are none. */
function shareAbove({ base, counts, count }: Histogram, limit: number): number {
  return counts.reduce((sum, one, i) => (bucketMiddle(base + i) > limit ? sum + one : sum), 0) / count;
}
