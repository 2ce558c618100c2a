/**
 * Compares a run that has a fault or extra load with the baseline: the run of the same seed without either.
 * The impact of a fault is the share of requests that fail or exceed the latency limit (`harmed` in the results).
 */
import { counted } from '../../scenario/text/wording';
import { formatInput } from '../../scenario/text/words';
import type { Failure, Range, Sample } from './findings';
import type { Part, RequestCounts, Trial, TrialResult } from './jobs';

/** A load or a slowdown is excessive when it makes this share of the otherwise good requests fail or be slow. */
export const IMPACT_THRESHOLD = 0.05;
/** The lowest default latency limit, which applies to very fast systems. */
export const MIN_DEFAULT_LIMIT_MS = 10;
/** Fewer additional failed or slow requests than this are treated as noise. */
const MIN_IMPACTED_REQUESTS = 2;

export interface TrialComparison {
  /** The result of the run with the fault or the extra load. */
  tried: TrialResult;
  baseline: TrialResult;
  /** That run as the report quotes it. */
  run: Sample;
  /** The share of failed or slow requests, among those that would be good in the baseline run. */
  added: number;
}

/** Runs one seed, given by its index, with a fault, and compares the result with that seed's baseline. */
export type RunTrial = (
  fault: NonNullable<Trial['fault']>,
  seedIndex: number,
  change?: Partial<Trial>,
) => Promise<TrialComparison>;

export function rangeOf(values: readonly number[]): Range {
  return [Math.min(...values), Math.max(...values)];
}

export function impactShare({ asked, harmed: impacted }: RequestCounts): number {
  return asked === 0 ? 0 : impacted / asked;
}

function addedImpact(current: RequestCounts, baseline: RequestCounts, scale: number): number {
  const increase = impactShare(current) - impactShare(baseline);
  return increase * current.asked < scale * MIN_IMPACTED_REQUESTS
    ? 0
    : increase / (1 - impactShare(baseline));
}

/** By how much the requests of two runs may differ by chance. Whole runs of one seed and scale have the same traffic. */
function trafficNoise(result: TrialResult, baseline: TrialResult): number {
  const runs = [result, baseline];
  const isSameTraffic =
    result.fromUs === baseline.fromUs &&
    runs.every(
      ({ settledAtUs, timeline }) => settledAtUs === null && timeline.scale === result.timeline.scale,
    );
  const measured = Math.min(...runs.map(({ timeline }) => timeline.sent.reduce((a, b) => a + b, 1)));
  return isSameTraffic ? 0 : Math.min(0.5, 6 / Math.sqrt(measured)) * baseline.asked;
}

export function compare(
  { seed, fromUs }: Trial,
  result: TrialResult,
  baseline: TrialResult,
): TrialComparison {
  const { asked, harmed: impacted, toUs } = result;
  // Closed-loop clients send nothing while they wait, so their missing requests count as impact. A few missing requests
  // without any rise in errors are noise.
  const wereClientsBlocked =
    toUs - fromUs === baseline.toUs - baseline.fromUs &&
    asked < baseline.asked - trafficNoise(result, baseline) &&
    (impactShare(result) > impactShare(baseline) || asked < baseline.asked / 2);
  const unsent = wereClientsBlocked ? Math.max(0, baseline.asked - asked) : 0;
  const all = { asked: asked + unsent, harmed: impacted + unsent };
  const inputs = result.inputs.map(formatInput);
  const wrongAtUs = result.firstImpactUs ?? fromUs;
  const run = {
    seed,
    inputs,
    fromUs,
    toUs,
    wrongAtUs,
    asked,
    harmed: impacted,
    unsent,
    share: impactShare(all),
    ...(result.settledAtUs !== null && { settledAtUs: result.settledAtUs }),
  };
  return { tried: result, baseline, run, added: addedImpact(all, baseline, result.timeline.scale) };
}

/** The blast radius: the worst impact on a class of requests that does not need the component, if all seeds show it. */
export function collateralImpact(
  { notNeededBy }: Part,
  runs: readonly TrialComparison[],
): Failure['spreads'] {
  const countsOf = ({ sorts }: TrialResult, requestClass: string): RequestCounts =>
    sorts.get(requestClass) ?? { asked: 0, harmed: 0 };
  const spreads = notNeededBy
    .filter((requestClass) =>
      runs.every(
        ({ tried, baseline }) =>
          addedImpact(countsOf(tried, requestClass), countsOf(baseline, requestClass), tried.timeline.scale) >
          IMPACT_THRESHOLD,
      ),
    )
    .map((to) => ({ to, harmed: rangeOf(runs.map(({ tried }) => impactShare(countsOf(tried, to)))) }));
  return spreads.sort((a, b) => b.harmed[1] - a.harmed[1]).at(0) ?? null;
}

/** The count above which a rise is significant. Small counts vary by a larger factor, so they get a wider margin. */
const noiseCeiling = (count: number): number => Math.min(3 * (count + 1), 1.25 * count + 50);

/**
 * Describes a side effect that the requests do not show: an invariant that only this run violates, or an impact
 * metric that is far above its baseline.
 * @param loadFactor the load as a multiple of the baseline's, by which the threshold is scaled
 */
export function describeSideEffect({ tried, baseline }: TrialComparison, loadFactor = 1): string | null {
  const violatedTitle = tried.broken.find((title) => !baseline.broken.includes(title));
  if (violatedTitle !== undefined) return `The invariant “${violatedTitle}” is violated`;
  const scale = Math.max(tried.timeline.scale, baseline.timeline.scale);
  for (const [label, count] of tried.sideEffects)
    if (count > loadFactor * scale * noiseCeiling((baseline.sideEffects.get(label) ?? 0) / scale))
      return counted(Math.round(count), label, label);
  return null;
}
