/**
 * Finds the point of no return: the last moment at which each mitigation would still have prevented or ended an
 * incident. This file chooses the moments to try, and submits the simulations as jobs.
 */
import { US_PER_S } from '../../../kernel/shared/time';
import type { RunJob, ResiliencePlan, WorkOptions, Futures, JobOf, Mitigation, Incident } from '../jobs';
import { applyMitigation } from './mitigations';

const TIME_COUNT = 12;
/** The number of continuations from each moment. The budget decides it, within this range. */
const CONTINUATIONS = { most: 20, least: 4 };
const MAX_MITIGATIONS = 5;
const BUDGET_EVENTS = 4_000_000;
/** All moments are multiples of this. */
const GRID_US = US_PER_S / 10;
/** The interval around a boundary is divided into this many steps, repeatedly, down to `GRID_US`. */
const EDGE_STEPS = 4;

/** A mitigation works when at least this share of its futures ends well. */
export const MIN_SUCCESS_SHARE = 0.75;

export const mostlyEndsWell = ({ well }: Futures): boolean => well >= MIN_SUCCESS_SHARE;

/** How well one mitigation works, depending on when it is applied. */
export interface MitigationCurve {
  /** The mitigation that is tried. */
  rescue: Mitigation;
  /** In order of time, at the moments at which the mitigation can be applied. */
  points: Futures[];
  /** The first and the last moment at which it works; null when it is no better than doing nothing. */
  saving: { first: Futures; last: Futures } | null;
}

export interface NoReturnAnalysis {
  /** The incident that the mitigations should prevent or end. */
  trouble: Incident;
  /** The number of continuations from each moment, each with a different seed. */
  futures: number;
  /** The control group: the futures without any mitigation. */
  luck: Futures[];
  curves: MitigationCurve[];
  /** The titles of mitigations that were left out to save time. */
  untried: string[];
}

/** @returns the curves, or the reason why there are none */
export async function findNoReturn(
  { inputs }: ResiliencePlan,
  query: JobOf<'trouble'>,
  runJob: RunJob,
  { onProgress, budgetEvents = BUDGET_EVENTS }: WorkOptions = {},
): Promise<NoReturnAnalysis | string> {
  const incident = await runJob({ does: 'trouble', ...query });
  if (typeof incident === 'string') return incident;
  const { fromUs, toUs, endUs, eventsPerSec } = incident;
  const mitigations = incident.mitigations.slice(0, MAX_MITIGATIONS);
  // A mitigation may work only just after a fault, so those moments are tried too.
  const justAfterInputs = inputs
    .map(({ atUs }) => floorToGrid(atUs) + GRID_US)
    .filter((us) => us > fromUs && us <= toUs);
  const timesUs = [
    ...new Set([...evenTimesUs(fromUs, toUs, TIME_COUNT - 1), ...justAfterInputs.slice(-MAX_MITIGATIONS)]),
  ];
  const jobCount = (timesUs.length + EDGE_STEPS) * (mitigations.length + 1);
  const affordableFutures =
    budgetEvents / ((jobCount * eventsPerSec * (endUs - (fromUs + toUs) / 2)) / US_PER_S);
  if (affordableFutures < 1 / 2)
    return 'This run has too much traffic to try it again so often, so lower its load and ask again.';
  const futureCount = Math.max(
    CONTINUATIONS.least,
    Math.min(CONTINUATIONS.most, Math.floor(affordableFutures)),
  );
  let doneCount = 0;
  const tryAt = (mitigation: Mitigation | null) => async (atUs: number) => {
    const mitigatedInputs = mitigation ? applyMitigation(inputs, mitigation, atUs) : inputs;
    const futures =
      mitigatedInputs &&
      (await runJob({
        does: 'futures',
        trouble: incident,
        atUs,
        inputs: mitigatedInputs,
        count: futureCount,
      }));
    onProgress?.(
      Math.min(0.99, ++doneCount / jobCount),
      mitigation ? `Trying ${mitigation.title}` : 'Trying without any mitigation',
    );
    return futures;
  };
  const [unmitigated, ...scans] = await Promise.all([
    scanTimes(timesUs, tryAt(null), ({ well }) => well > 0),
    ...mitigations.map((mitigation) => scanTimes(timesUs, tryAt(mitigation), mostlyEndsWell)),
  ]);
  const curves = scans.map((points, i) => ({
    rescue: mitigations[i],
    points,
    saving: workingInterval(points, unmitigated),
  }));
  const lastUs = ({ saving }: MitigationCurve): number => saving?.last.atUs ?? -1;
  const latestUs = Math.max(-1, ...curves.filter(({ rescue: mitigation }) => !mitigation.isAll).map(lastUs));
  return {
    trouble: incident,
    futures: futureCount,
    luck: unmitigated,
    curves: curves
      .filter(
        (curve) =>
          curve.points.length > 0 && (!curve.rescue.isAll || latestUs < 0 || lastUs(curve) > latestUs),
      )
      .sort((a, b) => Number(!a.saving) - Number(!b.saving) || lastUs(a) - lastUs(b)),
    untried: incident.mitigations.slice(MAX_MITIGATIONS).map(({ title }) => title),
  };
}

export function floorToGrid(us: number): number {
  return Math.floor(us / GRID_US) * GRID_US;
}

function evenTimesUs(fromUs: number, toUs: number, count: number): number[] {
  return Array.from({ length: count + 1 }, (_, i) => floorToGrid(fromUs + ((toUs - fromUs) * i) / count));
}

/** Tries the moments, then refines around the first and the last good one. Bisection would miss good intervals. */
async function scanTimes(
  timesUs: readonly number[],
  tryAt: (atUs: number) => Promise<Futures | null>,
  isGood: (futures: Futures) => boolean,
): Promise<Futures[]> {
  const tried: { atUs: number; futures: Futures | null }[] = [];
  for (let next = timesUs; next.length > 0;) {
    tried.push(...(await Promise.all(next.map(async (atUs) => ({ atUs, futures: await tryAt(atUs) })))));
    tried.sort((a, b) => a.atUs - b.atUs);
    const [first, last] = trueIndexRange(tried.map(({ futures }) => futures !== null && isGood(futures)));
    const gaps = [first - 1, last].filter((index) => index >= 0 && index < tried.length - 1);
    const finerTimesUs = gaps.flatMap((index) =>
      evenTimesUs(tried[index].atUs, tried[index + 1].atUs, EDGE_STEPS),
    );
    next = [...new Set(finerTimesUs)].filter((us) => !tried.some(({ atUs }) => atUs === us));
  }
  return tried.flatMap(({ futures }) => futures ?? []);
}

/** The first and the last index of a true value; −1 for none. */
function trueIndexRange(values: readonly boolean[]): [first: number, last: number] {
  return [values.indexOf(true), values.lastIndexOf(true)];
}

function workingInterval(
  points: readonly Futures[],
  unmitigated: readonly Futures[],
): MitigationCurve['saving'] {
  const [first, last] = trueIndexRange(points.map(mostlyEndsWell));
  const helps = (point: Futures): boolean =>
    mostlyEndsWell(point) && !mostlyEndsWell(unmitigated.find(({ atUs }) => atUs >= point.atUs) ?? point);
  return points.some(helps) ? { first: points[first], last: points[last] } : null;
}
