/**
 * Queueing systems with the real node kinds: a source of traffic and a service, and links without delay. Measurements
 * follow the rules for ground truths. The first tenth is left out, and the rest is divided into twenty batches, whose
 * means give the standard error. The unit of time is the mean service time.
 */
import { copyHistogram, quantile, type Histogram } from '../../kernel/metrics/histogram';
import type { ParamValues } from '../../kernel/shared/params';
import { Simulation } from '../../kernel/simulation';
import { conservationProblems } from '../../kernel/testing/conservation';
import { createRecorder, ENTRY, type Recorder } from '../../kernel/trace/trace';
import { buildModel } from '../../scenario/model/build';
import { builtIn } from '../../scenario/model/parts';
import type { Scenario } from '../../scenario/system/types';

export const UNIT_MS = 10;
const UNIT_US = UNIT_MS * 1_000;
const BATCHES = 20;
/** Practically an unbounded queue, because no run below comes near this length. */
const UNBOUNDED = 1_000_000;

/** The properties of a system. Rates are per unit of time, times are in units. */
export type System = {
  seed?: number;
  /** Rate of an open source. */
  rate?: number;
  /** Number of users of a closed source, and their mean think time. */
  users?: number;
  think?: number;
  thinkShape?: string;
  workers?: number;
  /** Places in the queue; unbounded when left out. */
  places?: number;
  /** Mean time after which waiting requests give up; 0 for never. */
  patience?: number;
  shape?: string;
  cv?: number;
  discipline?: string;
  /** The speed of the server, in relation to a normal one. */
  speed?: number;
  /** Number of normal servers with one worker each, behind a balancer. The measurements are those of the balancer. */
  servers?: number;
  /**
   * With a strategy, each server has its own queue and the balancer picks a server. Without one, there is a common
   * queue.
   */
  strategy?: string;
};

/** The scenario of a system: `clients` and `server`. */
export function scenarioOf(system: System): Scenario {
  const { users, rate = 1, think = 0, thinkShape = 'exponential', shape = 'exponential', cv = 1 } = system;
  const source: ParamValues = { to: 'server', timeoutMs: 0, clients: 1 };
  if (users === undefined) source.ratePerSec = rate * (1_000 / UNIT_MS);
  else Object.assign(source, { mode: 'closed', users, thinkTimeMs: think * UNIT_MS, thinkShape });
  if (system.speed !== undefined || system.servers !== undefined) return scaledOf(system, source);
  const service: ParamValues = {
    workers: system.workers ?? 1,
    queueCapacity: system.places ?? UNBOUNDED,
    patienceMs: (system.patience ?? 0) * UNIT_MS,
    serviceTimeMs: UNIT_MS,
    serviceShape: shape,
    serviceCv: cv,
    discipline: system.discipline ?? 'fifo',
  };
  return {
    version: 2,
    title: 'A queue',
    seed: system.seed ?? 1,
    pace: 1,
    nodes: [
      { id: 'clients', kind: 'traffic-source', at: [0, 0], params: source },
      { id: 'server', kind: 'service', at: [300, 0], params: service },
    ],
    links: [{ between: ['clients', 'server'] }],
  };
}

/** The same with a faster server, or with several servers. */
function scaledOf({ seed = 1, speed = 1, servers = 1, strategy }: System, source: ParamValues): Scenario {
  const params: ParamValues = { serviceTimeMs: UNIT_MS, speed, queueCapacity: UNBOUNDED };
  const node = (id: string, kind: string, more: object) => ({ id, kind, at: [0, 0] as const, ...more });
  const clients = node('clients', 'traffic-source', { params: source });
  const scenario = { version: 2, title: 'Scaled', seed, pace: 1 } as const;
  if (servers === 1) {
    const nodes = [clients, node('server', 'session-server', { params })];
    return { ...scenario, nodes, links: [{ between: ['clients', 'server'] }] };
  }
  const ids = Array.from({ length: servers }, (_, i) => `s${i + 1}`);
  const balancer: ParamValues = {
    servers: 'servers',
    probes: false,
    probeIntervalMs: 600_000,
    queueCapacity: UNBOUNDED,
    ...(strategy === undefined ? { atOnce: 1 } : { strategy }),
  };
  return {
    ...scenario,
    nodes: [
      clients,
      node('server', 'balancer', { params: balancer }),
      ...ids.map((id) => node(id, 'session-server', { group: 'servers', params })),
    ],
    links: [{ between: ['clients', 'server'] }, ...ids.map((id) => ({ between: ['server', id] as const }))],
  };
}

/** All sums of a run up to a time. */
type Snapshot = {
  us: number;
  arrived: number;
  completed: number;
  rejected: number;
  dropped: number;
  /** Integrals over time of the numbers of waiting and served requests. */
  waiting: number;
  serving: number;
  /** Times in the node, in milliseconds. */
  sojourn: Histogram;
  /** Response times of the source. */
  response: Histogram;
};

/** Index of a metric of the model. */
export function placeIn(sim: Simulation, name: string): number {
  const place = sim.model.catalog.places.get(name);
  if (!place) throw new Error(`There is no metric called ${name}.`);
  return place.index;
}

/** Integral of a gauge over time since the start, in value × µs. For runs without windows. */
export function gaugeArea(sim: Simulation, name: string, us: number): number {
  const { metrics } = sim.world;
  const index = placeIn(sim, name);
  return metrics.gaugeIntegrals[index] + metrics.gauges[index] * (us - metrics.gaugeSinceUs[index]);
}

/**
 * The gauge of requests that are being served: the busy workers of a server, or the requests that a balancer has sent
 * to servers.
 */
function servingGauge({ model }: Simulation): string {
  return model.catalog.places.has('server.busyWorkers') ? 'server.busyWorkers' : 'server.inFlight';
}

function snapshot(sim: Simulation, us: number): Snapshot {
  const { counters, histograms } = sim.world.metrics;
  const count = (name: string): number => counters[placeIn(sim, `server.requests.${name}`)];
  return {
    us,
    arrived: count('arrived'),
    completed: count('completed'),
    rejected: count('rejected'),
    dropped: count('dropped'),
    waiting: gaugeArea(sim, 'server.queueLength', us),
    serving: gaugeArea(sim, servingGauge(sim), us),
    sojourn: copyHistogram(histograms[placeIn(sim, 'server.responseTimeMs')]),
    response: copyHistogram(histograms[placeIn(sim, 'responseTimeMs')]),
  };
}

/** A measured number, with the standard error from the means of the batches. */
export type Estimate = {
  value: number;
  error: number;
};

/** One part of a run: the sums at its beginning and end, and the waits that ended in it, in units. */
type Stretch = {
  from: Snapshot;
  to: Snapshot;
  waits: readonly number[];
};

type Measure = (stretch: Stretch) => number;

const mean =
  (pick: 'sojourn' | 'response'): Measure =>
  ({ from, to }) =>
    (to[pick].sum - from[pick].sum) / (to[pick].count - from[pick].count) / UNIT_MS;
const per =
  (part: (one: Snapshot) => number, whole: (one: Snapshot) => number): Measure =>
  ({ from, to }) =>
    (part(to) - part(from)) / (whole(to) - whole(from));
const units = (one: Snapshot): number => one.us / UNIT_US;
const arrived = (one: Snapshot): number => one.arrived;

/** A quantile of the time in the node. */
function sojournQuantile(q: number): Measure {
  return ({ from, to }) => {
    const all = copyHistogram(to.sojourn);
    // The later histogram covers at least the range of the earlier one.
    const ahead = from.sojourn.base - all.base;
    for (const [i, samples] of from.sojourn.counts.entries()) all.counts[ahead + i] -= samples;
    all.count -= from.sojourn.count;
    return quantile(all, q) / UNIT_MS;
  };
}

/** A quantile of the waits of all served requests, including those without a wait. */
function waitQuantile(q: number): Measure {
  return ({ from, to, waits }) => {
    const served = to.sojourn.count - from.sojourn.count;
    const rank = Math.max(1, Math.ceil(q * served));
    const sorted = Float64Array.from(waits).sort();
    return sorted[rank - 1 - (served - sorted.length)] ?? 0;
  };
}

const MEASURES = {
  arrivals: per(arrived, units),
  throughput: per((one) => one.completed, units),
  inSystem: per((one) => (one.waiting + one.serving) / UNIT_US, units),
  inQueue: per((one) => one.waiting / UNIT_US, units),
  utilisation: per((one) => one.serving / UNIT_US, units),
  /** Mean wait of the accepted requests, by Little's law for the queue, which has its own test. */
  wait: per(
    (one) => one.waiting / UNIT_US,
    (one) => one.arrived - one.rejected,
  ),
  sojourn: mean('sojourn'),
  response: mean('response'),
  rejected: per((one) => one.rejected, arrived),
  abandoned: per((one) => one.dropped, arrived),
  p50: sojournQuantile(0.5),
  p90: sojournQuantile(0.9),
  p95: sojournQuantile(0.95),
  p99: sojournQuantile(0.99),
  p999: sojournQuantile(0.999),
  waited: ({ from, to, waits }: Stretch) => waits.length / (to.arrived - from.arrived),
  waitP95: waitQuantile(0.95),
  waitP99: waitQuantile(0.99),
} satisfies Record<string, Measure>;
export type MeasureName = keyof typeof MEASURES;

/** A measured run. */
export type Measured = {
  estimates: Record<MeasureName, Estimate>;
  /** Requests that arrived in the measured part. */
  customers: number;
  /** Sums that are wrong (GT INV-2). */
  problems: string[];
};

/** Every wait that ended since entry `from` of the recorder, in units. */
function drainWaits(recorder: Recorder, from: number): number[] {
  if (from < recorder.first) throw new Error('The recorder is too small for a slice.');
  const waits: number[] = [];
  for (let i = from; i < recorder.written; i++) {
    const at = i % recorder.size;
    if (recorder.kinds[at] !== ENTRY.span) continue;
    const { name, fromUs } = recorder.subjects[at] as { name: string; fromUs: number };
    if (name === 'waiting') waits.push((recorder.times[at] - fromUs) / UNIT_US);
  }
  return waits;
}

/**
 * Runs a system until about this many customers have arrived after the warm-up.
 * @param system its properties, or a scenario with a node called `server`
 * @param rate customers per unit of time, which gives the length of the run
 * @param everyWait stores every wait, for quantiles
 */
export function measure(
  system: System | Scenario,
  rate: number,
  customers: number,
  everyWait = false,
): Measured {
  const recorder = everyWait ? createRecorder() : null;
  const model = buildModel(builtIn, 'nodes' in system ? system : scenarioOf(system));
  const sim = new Simulation(model, { recorder, without: ['windows', 'hash', 'invariants'] });
  const batchUs = Math.round((customers / rate / BATCHES) * UNIT_US);
  const startUs = Math.round((customers / rate / 10) * UNIT_US);
  const goOn = (untilUs: number): number[] => {
    const waits: number[] = [];
    for (let handled = 1; handled > 0;) {
      const from = recorder?.written ?? 0;
      handled = sim.advance(untilUs, recorder ? 2_000 : Infinity);
      if (recorder) for (const wait of drainWaits(recorder, from)) waits.push(wait);
    }
    return waits;
  };
  goOn(startUs);
  const batches: Stretch[] = [];
  for (let i = 0; i < BATCHES; i++) {
    const from = batches.at(-1)?.to ?? snapshot(sim, startUs);
    const waits = goOn(startUs + (i + 1) * batchUs);
    batches.push({ from, to: snapshot(sim, startUs + (i + 1) * batchUs), waits });
  }
  const { from } = batches[0];
  const { to } = batches[BATCHES - 1];
  const whole: Stretch = { from, to, waits: batches.flatMap(({ waits }) => waits) };
  const estimates = Object.fromEntries(
    Object.entries(MEASURES).map(([name, take]) => [name, estimate(take, whole, batches)]),
  ) as Measured['estimates'];
  return { estimates, customers: to.arrived - from.arrived, problems: conservationProblems(sim) };
}

function estimate(take: Measure, whole: Stretch, batches: readonly Stretch[]): Estimate {
  const values = batches.map(take);
  const centre = values.reduce((sum, value) => sum + value, 0) / BATCHES;
  const spread = values.reduce((sum, value) => sum + (value - centre) * (value - centre), 0) / (BATCHES - 1);
  return { value: take(whole), error: Math.sqrt(spread / BATCHES) };
}
