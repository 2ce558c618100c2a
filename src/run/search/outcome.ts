/**
 * Detects the outcomes that a search looks for: an invariant violation, a number of nodes in some state, or a metric
 * that crosses a threshold. Labs declare them as data.
 */
import type { Model } from '../../kernel/model';
import type { Simulation } from '../../kernel/simulation';
import { US_PER_S } from '../../kernel/shared/time';
import type { MetricCondition, Outcome } from '../../scenario/lab/outcome';
import { DERIVED_METRICS } from '../metrics/metrics-of';

/** Observes one run. Both functions return the time at which the outcome first occurred, or −1. */
export interface Detector {
  /** Set when only a state transition or an invariant violation can cause the outcome. */
  atChanges?: true;
  /** Called after each event or, with `atChanges`, after each such change. */
  check: (sim: Simulation) => number;
  /** Called at the end of the run, because the last event may be some time ago. */
  end: (untilUs: number) => number;
}

/** A run is abandoned after this many events, because some faults cause too much work. */
const MAX_EVENTS = 1_000_000;

/** Runs until the outcome first occurs. @returns its time, or −1 */
export function runUntilOutcome(sim: Simulation, detector: Detector, untilUs: number): number {
  let foundUs = detector.check(sim);
  while (foundUs < 0) {
    const eventsLeft = MAX_EVENTS - sim.world.events;
    if (eventsLeft <= 0) return -1;
    const { atChanges = false } = detector;
    if (sim.advance(untilUs, atChanges ? eventsLeft : 1, atChanges) === 0) return detector.end(untilUs);
    foundUs = detector.check(sim);
  }
  return foundUs;
}

const NEVER = (): number => -1;

/** The interval at which rates are checked. */
const STEP_US = 100_000;

/**
 * Validates an outcome against a model.
 * @param invariantIds ids of the invariants of the lab
 * @returns an error message, or null
 */
export function outcomeProblem(
  { id, when }: Outcome,
  model: Model,
  invariantIds: readonly string[],
): string | null {
  const errorMessage = (what: string): string => `The outcome ${id} ${what}.`;
  if ('invariant' in when) {
    return invariantIds.includes(when.invariant)
      ? null
      : errorMessage(`watches no invariant of the lab: ${when.invariant}`);
  }
  if ('mode' in when) {
    const size = model.groups.get(when.of)?.length ?? 0;
    if (size === 0) return errorMessage(`is about ${when.of}, which is no node or group`);
    const isValid = Number.isInteger(when.atLeast) && when.atLeast >= 1 && when.atLeast <= size;
    return isValid ? null : errorMessage(`needs a whole number from 1 to ${size} of ${when.of}`);
  }
  const metricError = metricProblem(when, model);
  return metricError === null ? null : errorMessage(metricError);
}

function metricProblem({ metric, above, below, overSec, onceHealed }: MetricCondition, model: Model) {
  const type = Object.hasOwn(DERIVED_METRICS, metric) ? 'counter' : model.catalog.places.get(metric)?.type;
  if (type === undefined) return `names a metric that does not exist: ${metric}`;
  if (type === 'histogram') return `needs a counter or gauge, and ${metric} is a histogram`;
  if ((above === undefined) === (below === undefined)) return 'needs one of above and below';
  if (!Number.isFinite(above ?? below)) return 'needs a finite threshold';
  if (type === 'gauge') return overSec === undefined ? null : `takes a rate of ${metric}, which is a gauge`;
  if (overSec === undefined) {
    if (below !== undefined) return `can never see ${metric} fall: a counter only grows`;
    return onceHealed === true ? 'needs overSec to tell what came after the faults' : null;
  }
  const isValid = overSec > 0 && Number.isInteger((overSec * US_PER_S) / STEP_US);
  return isValid ? null : 'needs overSec in whole tenths of a second';
}

/**
 * A detector for one run of a model. The run keeps no metric windows, so its counters count from the start.
 * @param healedUs the time at which the last fault of the run has ended; Infinity when a fault never ends
 */
export function detectorOf(model: Model, { when }: Outcome, healedUs: number): Detector {
  if ('invariant' in when) return invariantDetector(model, when.invariant);
  if ('mode' in when) return stateDetector(model.groups.get(when.of) ?? [], when.mode, when.atLeast);
  const fromUs = when.onceHealed === true ? healedUs : 0;
  const metric = model.catalog.places.get(when.metric);
  if (metric?.type === 'gauge') return gaugeDetector(model, when, metric.index, fromUs);
  const { plus, minus } = Object.hasOwn(DERIVED_METRICS, when.metric)
    ? DERIVED_METRICS[when.metric]
    : { plus: [when.metric], minus: [] };
  const indices = (names: readonly string[]): number[] =>
    names.map((name) => model.catalog.places.get(name)?.index ?? -1);
  const counters = { plus: indices(plus), minus: indices(minus) };
  if (when.overSec === undefined) return countDetector(counters, when.above ?? Infinity);
  return rateDetector(counters, when, when.overSec * US_PER_S, fromUs);
}

function invariantDetector(model: Model, id: string): Detector {
  const index = model.invariants.findIndex((invariant) => invariant.id === id);
  return { atChanges: true, check: (sim) => sim.world.invariants[index].brokenAtUs, end: NEVER };
}

function stateDetector(members: readonly number[], state: string, atLeast: number): Detector {
  let changes = -1;
  const check = ({ activity, world }: Simulation): number => {
    // Only a transition can raise the count: a node that stops leaves its state, but enters none.
    if (activity.stateChanges === changes) return -1;
    changes = activity.stateChanges;
    let count = 0;
    for (const index of members) {
      const node = world.nodes[index];
      if (node.up && node.mode === state) count++;
    }
    return count >= atLeast ? world.nowUs : -1;
  };
  return { atChanges: true, check, end: NEVER };
}

function gaugeDetector(model: Model, when: MetricCondition, index: number, fromUs: number): Detector {
  const owner = model.nodes.findIndex(({ id }) => when.metric.startsWith(`${id}.`));
  const isCrossed = thresholdCheck(when);
  const check = ({ world }: Simulation): number => {
    // A node that is down shows no value, which is not the same as 0.
    if (owner >= 0 && !world.nodes[owner].up) return -1;
    return isCrossed(world.metrics.gauges[index]) && world.nowUs >= fromUs ? world.nowUs : -1;
  };
  return { check, end: NEVER };
}

/** Tells whether a value has passed the threshold. For `below`, the value must first have reached the threshold. */
function thresholdCheck({ above, below = 0 }: MetricCondition): (value: number) => boolean {
  if (above !== undefined) return (value) => value > above;
  let hasRisen = false;
  return (value) => {
    hasRisen ||= value >= below;
    return hasRisen && value < below;
  };
}

interface Counters {
  plus: readonly number[];
  minus: readonly number[];
}

function totalOf({ plus, minus }: Counters, { world }: Simulation): number {
  let total = 0;
  for (const index of plus) total += world.metrics.counters[index];
  for (const index of minus) total -= world.metrics.counters[index];
  return total;
}

function countDetector(counters: Counters, above: number): Detector {
  return { check: (sim) => (totalOf(counters, sim) > above ? sim.world.nowUs : -1), end: NEVER };
}

function rateDetector(counters: Counters, when: MetricCondition, overUs: number, fromUs: number): Detector {
  const isCrossed = thresholdCheck(when);
  const steps = overUs / STEP_US;
  /** The totals at the end of each step. */
  const totals = [0];
  let total = 0;
  /** Closes all steps before `us`. Nothing has been counted in them since the last event. */
  const endSteps = (us: number): number => {
    while (totals.length * STEP_US < us) {
      const atUs = totals.length * STEP_US;
      totals.push(total);
      if (atUs < overUs) continue;
      const rate = ((total - totals[totals.length - 1 - steps]) * US_PER_S) / overUs;
      if (isCrossed(rate) && atUs - overUs >= fromUs) return atUs;
    }
    return -1;
  };
  return {
    check: (sim) => {
      const foundUs = endSteps(sim.world.nowUs);
      total = totalOf(counters, sim);
      return foundUs;
    },
    end: (untilUs) => endSteps(untilUs + 1),
  };
}
