/**
 * Runs a trial on the smallest copy of the system that can show its result. A run whose result rests on a pool or
 * on cache hits that the copy distorts is repeated on a larger copy, or at full size.
 */
import { takesDown } from '../../../kernel/shared/input';
import { drawnLinks, isCall } from '../../../builder/links';
import { US_PER_S } from '../../../kernel/shared/time';
import { cardOf, type DrawnCard } from '../../../scenario/cards/cards';
import type { PoolLoad, RequestCounts, Sliced, Trial, TrialResult } from '../../shared/jobs';
import type { SimulationFactory } from '../simulation-factory';
import { runTrial } from '../trial';
import { dependsOnHits, estimateHitError, MAX_HIT_ERROR } from './cache-fidelity';
import { chooseFactor, configuredRate, floorToPowerOfTwo } from './scale-down';
import { scalePool } from './sizes';

/** Below these utilisations at full size, few requests wait for a pool, so its exact size does not matter. */
const RELAXED = { mean: 0.75, peak: 0.95 };
/** A busy pool may be this many times too large, by rounding. */
const MAX_OVERSIZE = 1.1;
/** Near its limit, a smaller pool than this queues much more by chance than a large one. */
const MIN_CRITICAL_POOL = 16;
/** Above this utilisation a pool is saturated, and its throughput is in proportion to its size. */
const SATURATED = 0.985;
/** Pools that are too large can only hide failures, so an outage of this share needs no larger copy. */
const TOTAL_OUTAGE = 0.97;
/** The calls per second that a caller must make to notice a failure about as soon as at full size. */
const DETECTION_PER_SEC = { instance: 1, ejection: 5, breaker: 10 };
/** A load is held for about this many requests, within the trial's window, and at least for this time. */
const LOAD_HOLD = { requests: 40_000, leastUs: 3 * US_PER_S, limits: 5 };

const isBusy = ({ utilisation, peak }: PoolLoad): boolean =>
  utilisation > RELAXED.mean || peak > RELAXED.peak;

/** The largest factor, up to that of the run, at which a pool behaves as it does at full size. */
function faithfulFactor(pool: PoolLoad, scale: number): number {
  if (!isBusy(pool)) return scale;
  const oversize = (factor: number): number => (scalePool(pool.size, factor) * factor) / pool.size;
  const isSaturated = pool.utilisation > SATURATED * oversize(scale) || pool.utilisation > 1.5;
  const isDistorted = (factor: number): boolean =>
    oversize(factor) > MAX_OVERSIZE || (!isSaturated && scalePool(pool.size, factor) < MIN_CRITICAL_POOL);
  let factor = scale;
  while (factor > 1 && isDistorted(factor)) factor /= 2;
  return factor;
}

function nextFactor({ fault }: Trial, { pools, asked, harmed }: TrialResult, scale: number): number {
  const isLoss = fault && takesDown(fault.action);
  // A connection pool that is too large fails to protect the workers, and so can invent an outage.
  const isProtected = pools.some((pool) => pool.resource === 'connections' && isBusy(pool));
  if (isLoss && !isProtected && harmed >= TOTAL_OUTAGE * asked) return scale;
  return Math.min(scale, ...pools.map((pool) => faithfulFactor(pool, scale)));
}

/** The largest factor, up to that of the run, at which cache hits change its impact as they do at full size. */
function cacheFactor(
  factory: SimulationFactory,
  { fault }: Trial,
  result: TrialResult,
  scale: number,
): number {
  const { asked, harmed } = result;
  // Hits cannot move an impact much that is nearly none or nearly all.
  const isPartial = harmed > MAX_HIT_ERROR * asked && harmed < TOTAL_OUTAGE * asked;
  if (!isPartial || !fault || !('part' in fault) || !dependsOnHits(factory, fault.part)) return scale;
  let factor = scale;
  while (factor > 1 && estimateHitError(factory.model, factor) > MAX_HIT_ERROR) factor /= 2;
  return factor;
}

/** Callers learn of a failure from their own calls, so each needs enough calls to each instance that may fail. */
function detectionFactor({ catalogue, plan: { scenario }, model }: SimulationFactory, part: string): number {
  const isHit = (card: DrawnCard): boolean =>
    card === cardOf(scenario, part) || card.members.some(({ zone }) => zone === part);
  const neededPerSec = drawnLinks(catalogue, scenario)
    .filter(isCall)
    .map(({ from, to }) => {
      const [caller, callee] = [cardOf(scenario, from), cardOf(scenario, to)];
      if (!caller || !callee || !isHit(callee)) return 0;
      const { params } = model.nodes[model.nodeIndex.get(caller.front.id) ?? 0];
      const instances = callee.front === callee.members[0] ? callee.count : 1;
      const perInstance = params.ejection === true ? DETECTION_PER_SEC.ejection : DETECTION_PER_SEC.instance;
      return (
        caller.count *
        Math.max(instances * perInstance, params.breaker === true ? DETECTION_PER_SEC.breaker : 0)
      );
    });
  return floorToPowerOfTwo(configuredRate(model) / Math.max(1, ...neededPerSec));
}

function trialAt({ model }: SimulationFactory, trial: Trial, scale: number): Trial {
  const { fault, fromUs, toUs, limitUs } = trial;
  const mostEvents = (trial.mostEvents * (trial.scale ?? 1)) / scale;
  if (fault?.action !== 'spike') return { ...trial, scale, mostEvents };
  const perSec = (configuredRate(model) * fault.factor) / scale;
  const holdUs = Math.max(
    LOAD_HOLD.leastUs,
    LOAD_HOLD.limits * limitUs,
    (LOAD_HOLD.requests / perSec) * US_PER_S,
  );
  const endUs = Math.min(toUs, fromUs + Math.ceil(holdUs / US_PER_S) * US_PER_S);
  return { ...trial, scale, toUs: endUs, mostEvents: mostEvents * Math.max(1, fault.factor) };
}

function scaleUp(result: TrialResult, scale: number): TrialResult {
  const times = ({ asked, harmed }: RequestCounts): RequestCounts => ({
    asked: asked * scale,
    harmed: harmed * scale,
  });
  const { backlog } = result;
  return {
    ...result,
    ...times(result),
    sorts: new Map([...result.sorts].map(([name, counts]) => [name, times(counts)])),
    sideEffects: new Map([...result.sideEffects].map(([label, count]) => [label, count * scale])),
    backlog: backlog && { ...backlog, window: scale > 1 ? null : backlog.window },
  };
}

/** The counts of the result are those of the full system, and its `events` include the runs that were repeated. */
export function* runScaledTrial(factory: SimulationFactory, trial: Trial): Sliced<TrialResult> {
  const { fault, scale: wanted = 1 } = trial;
  if (wanted === 1) return yield* runTrial(factory, trial);
  const detectable = fault && 'part' in fault ? detectionFactor(factory, fault.part) : Infinity;
  // A modified scenario may allow less than the original did.
  let scale = Math.min(wanted, detectable, chooseFactor(factory.model, factory.plan.scenario));
  for (let events = 0; ;) {
    const result = yield* runTrial(factory.scaledBy(scale), trialAt(factory, trial, scale));
    const faithful = Math.min(nextFactor(trial, result, scale), cacheFactor(factory, trial, result, scale));
    const next = Math.max(faithful, Math.min(scale, trial.leastScale ?? 1));
    events += result.events;
    if (next === scale)
      return { ...scaleUp(result, scale), events, ...(faithful < scale && { isDistorted: true }) };
    scale = next;
  }
}
