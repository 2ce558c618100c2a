/** The load test: varies the load until the system saturates, to find its capacity. */
import { US_PER_S } from '../../../kernel/shared/time';
import {
  describeSideEffect,
  rangeOf,
  impactShare,
  IMPACT_THRESHOLD,
  type TrialComparison,
  type RunTrial,
} from '../comparing';
import type { Load, Report } from '../findings';
import { saturatedNodes, findBottleneck, showsOverload } from './bottleneck';
import type { Part, Survey, TrialResult } from '../jobs';

const LOAD_FACTOR = { least: 1 / 32, most: 128 };
const BISECTIONS = 4;
/** The ratio between the ends of a bracket around an expected capacity. */
const BRACKET_RATIO = { report: 1.12, estimate: 1.25 };
const MAX_STRIDE = 2.5;
/** Runs at high loads cost much, and a limit without a pool may come sooner, so no search starts above this multiple. */
const MAX_EXPECTED = 16;
const MIN_RISE = 1.1;
/** A run that ended sooner than this does not show that a load is sustainable. */
const MIN_RUN_US = 2 * US_PER_S;
/**
 * Slow calls fill workers and queues slowly, so a load is held for this multiple of the baseline p99, up to a limit.
 */
const LOAD_HOLD = { p99s: 30, mostSec: 600 };

export type Capacities = Pick<Report, 'load' | 'slowRise'> & { isCut: boolean };
type LoadRun = TrialComparison & { factor: number; held?: TrialResult };
type RunAtLoad = (factor: number) => Promise<TrialComparison>;

/**
 * Brackets the capacity for one seed: the highest load that was sustained, and the lowest that saturated the system.
 */
interface CapacityBracket {
  /** The run with the highest load that was sustained. */
  held: LoadRun | null;
  /** The run with the lowest load that saturated the system. */
  tipped: LoadRun | null;
  /** The search stopped because a higher load would take too many events. */
  isCut: boolean;
}

/** Whether the system is overloaded at its normal load. */
export const isOverloadedAtBaseline = (baseline: TrialResult): boolean =>
  impactShare(baseline) > IMPACT_THRESHOLD && showsOverload(baseline);

/**
 * Returns a function that runs one seed at a multiple of the normal load.
 * @param waitUs the time that autoscalers get before the load changes
 */
function createLoadRunner(
  { p99Us, cacheWarmUpUs, loadTest }: Survey,
  baseline: TrialResult,
  seedIndex: number,
  run: RunTrial,
  waitUs = 0,
): RunAtLoad {
  const holdUs =
    Math.min(LOAD_HOLD.mostSec, Math.floor((LOAD_HOLD.p99s * (p99Us ?? 0)) / US_PER_S)) * US_PER_S;
  const fromUs =
    baseline.fromUs + Math.max(waitUs, !waitUs && isOverloadedAtBaseline(baseline) ? 0 : cacheWarmUpUs);
  const change = {
    fromUs,
    toUs: fromUs + Math.max(holdUs, loadTest?.holdUs ?? baseline.toUs - baseline.fromUs),
    ...(loadTest && { mostEvents: loadTest.mostEvents }),
  };
  return (factor) =>
    run({ action: 'spike', factor }, seedIndex, waitUs ? { ...change, isScaled: true } : change);
}

export async function findCapacity(
  survey: Survey,
  baselines: readonly TrialResult[],
  run: RunTrial,
): Promise<Capacities> {
  const { hasClients, scalingUs } = survey;
  const parts = [...survey.parts, ...survey.managed];
  const bracketsAfter = (waitUs: number | null): Promise<CapacityBracket[]> =>
    Promise.all(
      (hasClients && waitUs !== null ? baselines : []).map(async (baseline, seedIndex) => {
        const runAtLoad = createLoadRunner(survey, baseline, seedIndex, run, waitUs ?? 0);
        const below = !waitUs && isOverloadedAtBaseline(baseline) ? await searchDownwards(runAtLoad) : null;
        return (
          below ??
          (impactShare(baseline) < 1 - IMPACT_THRESHOLD
            ? searchUpwards(runAtLoad)
            : { held: null, tipped: null, isCut: false })
        );
      }),
    );
  return summarizeCapacities(await Promise.all([bracketsAfter(0), bracketsAfter(scalingUs)]), parts);
}

function summarizeCapacities(
  [stepBrackets, rampBrackets]: readonly CapacityBracket[][],
  parts: readonly Part[],
): Capacities {
  const isCut = [...stepBrackets, ...rampBrackets].some((bracket) => bracket.isCut && !bracket.tipped);
  return {
    load: summarizeCapacity(stepBrackets, parts),
    slowRise: summarizeCapacity(rampBrackets, parts),
    isCut,
  };
}

/** `held`: sustained. `tipped`: saturated. `behind`: consumers lag. Null for a run that ended too soon to tell. */
function outcomeOf(loadRun: TrialComparison): 'held' | 'tipped' | 'behind' | null {
  if (loadRun.added > IMPACT_THRESHOLD || loadRun.tried.backlog?.isFailing) return 'tipped';
  if (loadRun.tried.backlog) return 'behind';
  if (saturatedNodes(loadRun).length > 0) return 'tipped';
  return loadRun.run.toUs - loadRun.run.fromUs >= MIN_RUN_US ? 'held' : null;
}

/** Doubles the load until the system saturates, and then bisects. */
async function searchUpwards(run: RunAtLoad): Promise<CapacityBracket> {
  const bracket: CapacityBracket = { held: null, tipped: null, isCut: false };
  for (let factor = 2, bisectionsLeft = BISECTIONS; factor <= LOAD_FACTOR.most;) {
    const loadRun = { ...(await run(factor)), factor };
    const [{ held }, outcome] = [bracket, outcomeOf(loadRun)];
    if (outcome === null) return { ...bracket, isCut: true };
    // Lagging consumers work at full speed, so one such run gives their capacity.
    if (outcome === 'behind') return { ...bracket, tipped: loadRun };
    bracket[outcome] = loadRun;
    // Closed-loop clients wait for their responses, so the load cannot rise further.
    if (!bracket.tipped && held && requestRate(loadRun.tried) < MIN_RISE * requestRate(held.tried)) break;
    if (bracket.tipped && bisectionsLeft-- === 0) break;
    factor = bracket.tipped ? ((bracket.held?.factor ?? 1) + bracket.tipped.factor) / 2 : 2 * factor;
  }
  return bracket;
}

/**
 * Brackets the capacity between a sustained load and one that is `ratio` times as high. That takes two runs when the
 * capacity is about as expected, and growing steps when it is not.
 * @param expected the expected capacity, as a multiple of the normal load
 */
async function searchNear(
  runAtLoad: RunAtLoad,
  searchesDown: boolean,
  expected: number,
  ratio: number,
): Promise<CapacityBracket> {
  const bracket: CapacityBracket = { held: null, tipped: null, isCut: false };
  // The baseline run already gives one end of the bracket.
  let [low, high] = searchesDown ? [0, 1] : [1, Infinity];
  let factor = Math.min(high, LOAD_FACTOR.most, Math.max(low * ratio, expected * Math.sqrt(ratio)));
  for (let stride = ratio; high > 1.001 * ratio * low || !bracket.tipped; stride *= stride) {
    if (factor < LOAD_FACTOR.least) return { ...bracket, tipped: null };
    const loadRun = { ...(await runAtLoad(factor)), factor };
    const outcome = searchesDown
      ? impactShare(loadRun.tried) > IMPACT_THRESHOLD
        ? 'tipped'
        : 'held'
      : outcomeOf(loadRun);
    if (outcome === 'behind') return { ...bracket, tipped: loadRun };
    if (outcome === null) return { ...bracket, isCut: true };
    bracket[outcome] = loadRun;
    if (outcome === 'held' && factor >= Math.min(high, LOAD_FACTOR.most)) break;
    [low, high] = outcome === 'held' ? [factor, high] : [low, factor];
    const middle = Math.sqrt(low * high);
    if (!bracket.tipped) factor = Math.min(high, LOAD_FACTOR.most, factor * Math.min(stride, MAX_STRIDE));
    else factor = bracket.held ? middle : Math.max(middle, factor / Math.min(stride, MAX_STRIDE));
  }
  return bracket;
}

/**
 * The capacity of a heavy system, with one seed and few runs. The search starts where the utilisation law puts it: at
 * the load that fills the busiest pool of the baseline.
 */
export async function findCapacityNear(
  survey: Survey,
  baseline: TrialResult,
  run: RunTrial,
): Promise<Capacities> {
  const parts = [...survey.parts, ...survey.managed];
  const expected = 1 / Math.max(1 / MAX_EXPECTED, ...baseline.pools.map(({ utilisation }) => utilisation));
  const search = async (waitUs: number | null): Promise<CapacityBracket[]> => {
    const searchesDown = waitUs === 0 && isOverloadedAtBaseline(baseline);
    if (waitUs === null || (!searchesDown && impactShare(baseline) >= 1 - IMPACT_THRESHOLD)) return [];
    const runAtLoad = createLoadRunner(survey, baseline, 0, run, waitUs);
    return [await searchNear(runAtLoad, searchesDown, expected, BRACKET_RATIO.report)];
  };
  return summarizeCapacities(await Promise.all([search(0), search(survey.scalingUs)]), parts);
}

/**
 * A cheap estimate of the first seed's capacity. Null when it is not found.
 * @param expected the expected capacity, as a multiple of the normal load
 */
export async function estimateCapacityNear(
  survey: Survey,
  baseline: TrialResult,
  run: RunTrial,
  expected: number,
): Promise<Load | null> {
  const searchesDown = isOverloadedAtBaseline(baseline);
  if (!searchesDown && impactShare(baseline) >= 1 - IMPACT_THRESHOLD) return null;
  const runAtLoad = createLoadRunner(survey, baseline, 0, run);
  const bracket = await searchNear(runAtLoad, searchesDown, expected, BRACKET_RATIO.estimate);
  if (!bracket.tipped || bracket.isCut) return null;
  if (!searchesDown && outcomeOf(bracket.tipped) === 'behind')
    return summarizeCapacity([bracket], survey.parts);
  const load = summarizeCapacity([bracket], survey.parts);
  if (!load) return null;
  const perSec = Math.min(
    load.perSec[0],
    Math.sqrt(load.perSec[0] * requestRate(bracket.held?.tried ?? baseline)),
  );
  return { ...load, perSec: [perSec, perSec], times: rangeOf([perSec / requestRate(baseline)]) };
}

/** Halves the load of an overloaded system, and then bisects. Null when requests fail under any load. */
async function searchDownwards(run: RunAtLoad): Promise<CapacityBracket | null> {
  const bracket: CapacityBracket = { held: null, tipped: null, isCut: false };
  for (let factor = 1, bisectionsLeft = BISECTIONS; factor >= LOAD_FACTOR.least;) {
    const loadRun = { ...(await run(factor)), factor };
    bracket[impactShare(loadRun.tried) > IMPACT_THRESHOLD ? 'tipped' : 'held'] = loadRun;
    if (!bracket.tipped) return null;
    if (bracket.held && bisectionsLeft-- === 0) return bracket;
    factor = bracket.held ? (bracket.held.factor + bracket.tipped.factor) / 2 : factor / 2;
  }
  return null;
}

export function requestRate({ asked, fromUs, toUs }: TrialResult): number {
  return (asked * US_PER_S) / (toUs - fromUs);
}

/** The share that a component rejects because of the load. Equal members are averaged, since one may be unlucky. */
function rejectedShare({ nodes, hasPrimary }: Part, { tried, baseline }: TrialComparison): number {
  const shares = tried.nodeLoads.flatMap(({ node, refused, residenceUs }, index) =>
    nodes.includes(node) && (refused > 0 || residenceUs > 0)
      ? refused - baseline.nodeLoads[index].refused
      : [],
  );
  return hasPrimary ? Math.max(0, ...shares) : shares.reduce((sum, one) => sum + one / shares.length, 0);
}

/**
 * The load at which the busiest workers or cores of a run would be fully utilised, by the utilisation law. Requests that
 * piled up were not served, so they do not count.
 */
function fullUtilisationRate(run: TrialResult): number {
  const multiples = run.pools
    .filter(({ resource }) => resource === 'workers' || resource === 'cores')
    .map(({ node, utilisation }) => {
      const piledUp = run.nodeLoads.find((one) => one.node === node)?.piledUp ?? 0;
      return (1 - piledUp) / Math.min(1, utilisation);
    });
  return requestRate(run) * Math.min(...multiples);
}

/**
 * The capacity that a run shows: its load minus the excess, which piled up or was the first to be rejected. Large pools
 * and queues hide an excess for a while, so the utilisation under the highest sustained load limits the result.
 */
function capacityIn(loadRun: LoadRun, parts: readonly Part[]): number {
  const { tried, added, held, baseline, factor } = loadRun;
  const maxRejectedShare = Math.max(0, ...parts.map((part) => rejectedShare(part, loadRun)));
  const limit =
    requestRate(tried) *
    (1 -
      (tried.backlog?.share ??
        Math.min(maxRejectedShare, Math.max(added, IMPACT_THRESHOLD), 2 * IMPACT_THRESHOLD)));
  if (tried.backlog) return tried.backlog.isFailing && held ? Math.max(limit, requestRate(held)) : limit;
  const sustained = held ?? (factor > 1 ? baseline : null);
  return sustained ? Math.min(limit, fullUtilisationRate(sustained)) : limit;
}

function summarizeCapacity(brackets: readonly CapacityBracket[], parts: readonly Part[]): Load | null {
  const capacityOf = (one: LoadRun): number => capacityIn(one, parts);
  const saturates = brackets.some(({ tipped }) => tipped !== null);
  const runs = brackets
    .flatMap(
      ({ held, tipped }) =>
        (saturates ? tipped && { ...tipped, held: held?.tried } : held && { ...held, held: held.tried }) ??
        [],
    )
    .sort((a, b) => capacityOf(a) - capacityOf(b));
  if (runs.length === 0) return null;
  const bottlenecks = saturates ? runs.flatMap((one) => findBottleneck(one, parts) ?? []) : [];
  const heldUs = brackets
    .flatMap(({ held, tipped }) => held ?? tipped ?? [])
    .map(({ run }) => run.toUs - run.fromUs);
  return {
    tips: saturates,
    seeds: runs.length,
    triedSeeds: brackets.length,
    perSec: rangeOf(runs.map(capacityOf)),
    times: rangeOf(runs.map((one) => capacityOf(one) / requestRate(one.baseline))),
    full: [...new Set(bottlenecks.map(({ name }) => name))],
    fallsBehind:
      bottlenecks.length > 0 &&
      runs.every(({ tried, added }) => tried.backlog !== null && added <= IMPACT_THRESHOLD),
    why: bottlenecks.find(({ why }) => why !== null)?.why ?? null,
    heldSec: Math.floor(Math.min(...heldUs) / US_PER_S),
    isClosedLoop: runs.every((one) => requestRate(one.tried) < 0.6 * one.factor * requestRate(one.baseline)),
    // Impact metrics are totals since time 0, and this run may be longer than the baseline.
    also: describeSideEffect(
      runs[0],
      runs[0].factor * Math.max(1, runs[0].tried.toUs / runs[0].baseline.toUs),
    ),
    run: runs[0].run,
  };
}
