/** The faults of a component (crash, kill, slowdown), the row that the runs of each give, and the ranking of rows. */
import {
  describeSideEffect,
  rangeOf,
  collateralImpact,
  IMPACT_THRESHOLD,
  type TrialComparison,
  type RunTrial,
} from './comparing';
import type { Failure, Slowness } from './findings';
import { sumOf } from '../../run/recovery/requests';
import { dataImpactOf, severityOf, sharesBySecond, summarizeIncident } from './incidents/incident';
import { judgeFailure } from './incidents/slo';
import type { Fault, Part } from './jobs';
import { faultTitle, wholePercent } from './report-words';
import { findSizeEffect } from './size-effects';

/** The slowdown factor of the report's standard "slow" fault. */
const SLOW_FACTOR = 5;
/** The factors below and above the standard one that are tried in the search for the smallest harmful slowdown. */
const MILDER_FACTORS = [1.5, 2, 3];
const HARSHER_FACTORS = [10, 20, 50];
/** A failure has an impact when it adds more than this share of failed or slow requests, averaged over the seeds. */
const MIN_ADDED_IMPACT = 0.02;
/** A failure that hits this share of the requests that do not need the component ranks above all others. */
const WIDE_SPREAD = 0.2;

/** The runs of all seeds with one fault. */
export interface FaultRuns {
  part: Part;
  fault: Fault;
  runs: TrialComparison[];
}

/** The smallest slowdown with an excessive impact, for one seed. `nth` is the index of that seed. */
type SlowdownThreshold = TrialComparison & { factor: number; nth: number };

export function faultsToInject({ name: part, isZone, canSlow, hasPrimary }: Part): Fault[] {
  const faults: Fault[] = [{ action: 'crash', part }];
  if (!isZone) faults.push({ action: 'kill', part });
  if (canSlow) faults.push({ action: 'slow', part, factor: SLOW_FACTOR });
  const ofReplica = faults.filter(({ action }) => hasPrimary && action !== 'kill');
  return [...faults, ...ofReplica.map((fault): Fault => ({ ...fault, sparesLeader: true }))];
}

/** Reconstructs the fault that produced a row of the report. */
export function faultOf({ part, fault: action, sparesLeader }: Failure): Fault {
  return action === 'slow'
    ? { action, part, sparesLeader, factor: SLOW_FACTOR }
    : { action, part, sparesLeader };
}

const worstRun = (runs: readonly TrialComparison[]): TrialComparison =>
  runs.reduce((a, b) => (b.run.share > a.run.share ? b : a));

export const scaleOf = (runs: readonly TrialComparison[]): number =>
  Math.max(...runs.map(({ tried }) => tried.timeline.scale));

export function summarizeFailure({ part, fault, runs }: FaultRuns): Failure {
  const worst = worstRun(runs);
  const incident = summarizeIncident(runs);
  return {
    part: part.name,
    fault: fault.action,
    ...(fault.sparesLeader && { sparesLeader: true }),
    title: faultTitle(part, fault, worst.tried.hitLeader),
    harmed: rangeOf(runs.map((one) => one.run.share)),
    harms: runs.reduce((sum, { added }) => sum + added, 0) > MIN_ADDED_IMPACT * runs.length,
    spreads: collateralImpact(part, runs),
    also: describeSideEffect(worst),
    incident,
    sharesBySecond: sharesBySecond(worst),
    slo: judgeFailure(runs, incident),
    isFullSize: scaleOf(runs) === 1,
    scale: scaleOf(runs),
    sizeEffect: runs.map(findSizeEffect).find((effect) => effect !== null) ?? null,
    run: worst.run,
  };
}

const bySensitivity = (a: SlowdownThreshold, b: SlowdownThreshold): number =>
  a.factor - b.factor || b.run.share - a.run.share;

/** Finds each component's smallest harmful slowdown with its worst seed. The most sensitive one gets all seeds. */
export async function findSlowdownThresholds(
  slowdownRuns: readonly FaultRuns[],
  run: RunTrial,
): Promise<Slowness[]> {
  const perComponent = await Promise.all(
    slowdownRuns.map(async (one) => {
      const threshold = await findSlowdownThreshold(one, one.runs.indexOf(worstRun(one.runs)), run);
      return threshold ? { ...one, leasts: [threshold] } : [];
    }),
  );
  const found = perComponent.flat().sort((a, b) => bySensitivity(a.leasts[0], b.leasts[0]));
  for (const first of found.slice(0, 1)) {
    const others = [...first.runs.keys()].filter((seedIndex) => seedIndex !== first.leasts[0].nth);
    const more = await Promise.all(others.map((seedIndex) => findSlowdownThreshold(first, seedIndex, run)));
    first.leasts.push(...more.filter((one) => one !== null));
  }
  return found.map(({ part, fault, leasts }) => {
    const [threshold] = leasts.sort(bySensitivity);
    const factors = rangeOf(leasts.map(({ factor }) => factor));
    const title = faultTitle(part, fault, threshold.tried.hitLeader, factors);
    return { part: part.name, factor: threshold.factor, factors, title, run: threshold.run };
  });
}

/** Binary search over the slowdown factors. Null when even the largest has no excessive impact. */
async function findSlowdownThreshold(
  { fault, runs }: FaultRuns,
  seedIndex: number,
  run: RunTrial,
): Promise<SlowdownThreshold | null> {
  let threshold =
    runs[seedIndex].added > IMPACT_THRESHOLD
      ? { factor: SLOW_FACTOR, nth: seedIndex, ...runs[seedIndex] }
      : null;
  for (let factors = threshold ? MILDER_FACTORS : HARSHER_FACTORS; factors.length > 0;) {
    const middle = factors.length >> 1;
    const factor = factors[middle];
    const tried = { factor, nth: seedIndex, ...(await run({ ...fault, action: 'slow', factor }, seedIndex)) };
    if (tried.added > IMPACT_THRESHOLD) threshold = tried;
    factors = threshold === tried ? factors.slice(0, middle) : factors.slice(middle + 1);
  }
  return threshold;
}

export const spreadsWidely = ({ spreads }: Failure): boolean => (spreads?.harmed[0] ?? 0) >= WIDE_SPREAD;

export const clearlyMissesSlo = ({ slo }: Failure): boolean => slo?.passes === false && slo.isCertain;

/** Orders failures of one severity: those that end by the requests that they cost, and others by whole percents. */
function impactOf(failure: Failure): number {
  const { harms: hasImpact, harmed: impacted, incident, run } = failure;
  if (severityOf(incident) !== 1)
    return (hasImpact ? sumOf(impacted.map(wholePercent)) : 0) + 200 * dataImpactOf(failure);
  const requests = hasImpact || incident.outcome !== 'none' ? sumOf(incident.requests) / 2 : 0;
  return requests + run.asked * dataImpactOf(failure);
}

const hasOnlySideEffect = ({ harms: hasImpact, also }: Failure): boolean => !hasImpact && also !== null;

/**
 * Clear misses of the SLO come first, and then failures that do not end. It is no surprise that all requests need the
 * entry point, so failures that spread to unrelated requests come next. Then impact decides, then side effects.
 */
const worstFirst = (a: Failure, b: Failure): number =>
  Number(clearlyMissesSlo(b)) - Number(clearlyMissesSlo(a)) ||
  severityOf(b.incident) - severityOf(a.incident) ||
  Number(spreadsWidely(b)) - Number(spreadsWidely(a)) ||
  impactOf(b) - impactOf(a) ||
  Number(hasOnlySideEffect(b)) - Number(hasOnlySideEffect(a));

/** The order that decides the weakest component. A miss of the SLO that may be chance does not count in it. */
export const rankByEvidence = (failures: readonly Failure[]): Failure[] => failures.toSorted(worstFirst);

/** The order of a report's rows: all that miss the SLO, then the others. Sensitivity to slowdowns breaks ties. */
export function rankFailures(failures: Failure[], slowness: readonly Slowness[]): Failure[] {
  const misses = ({ slo }: Failure): number => Number(slo?.passes === false);
  const toleratedSlowdown = (one: Failure): number =>
    slowness.find(({ part }) => part === one.part)?.factor ?? Number.MAX_VALUE;
  return failures.sort(
    (a, b) => misses(b) - misses(a) || worstFirst(a, b) || toleratedSlowdown(a) - toleratedSlowdown(b),
  );
}

/** Whether a failure is at most a blip: it ends, costs few requests, and leaves nothing behind. */
export function isSlight(failure: Failure): boolean {
  const { harms: hasImpact, spreads, also, incident } = failure;
  const leavesDamage =
    incident.outcome === 'lasts' || incident.backlog !== null || incident.lostWrites[1] > 0;
  return !hasImpact && !leavesDamage && spreads === null && also === null && !clearlyMissesSlo(failure);
}
