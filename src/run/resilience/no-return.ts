/**
 * Finds the point of no return: the last moment at which each mitigation would still have prevented or ended an
 * incident. This file chooses the moments to try, and submits the simulations as jobs.
 */
import { US_PER_S } from '../../kernel/time';
import type { RunJob, ResiliencePlan, WorkOptions, Futures, JobOf, Mitigation, Incident } from './jobs';
import { applyMitigation } from './mitigations';

const MOMENTS = 12;
/** The number of continuations from each moment. The budget decides it, within this range. */
const FUTURES = { most: 20, least: 4 };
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
  const moments = [
    ...new Set([...evenMoments(fromUs, toUs, MOMENTS - 1), ...justAfterInputs.slice(-MAX_MITIGATIONS)]),
  ];
  const jobs = (moments.length + EDGE_STEPS) * (mitigations.length + 1);
  const affordableFutures = budgetEvents / ((jobs * eventsPerSec * (endUs - (fromUs + toUs) / 2)) / US_PER_S);
  if (affordableFutures < 1 / 2)
    return 'This run has too much traffic to try it again so often, so lower its load and ask again.';
  const count = Math.max(FUTURES.least, Math.min(FUTURES.most, Math.floor(affordableFutures)));
  let done = 0;
  const tryAt = (rescue: Mitigation | null) => async (atUs: number) => {
    const changed = rescue ? applyMitigation(inputs, rescue, atUs) : inputs;
    const futures =
      changed && (await runJob({ does: 'futures', trouble: incident, atUs, inputs: changed, count }));
    onProgress?.(
      Math.min(0.99, ++done / jobs),
      rescue ? `Trying ${rescue.title}` : 'Trying without any mitigation',
    );
    return futures;
  };
  const [luck, ...scans] = await Promise.all([
    scanMoments(moments, tryAt(null), ({ well }) => well > 0),
    ...mitigations.map((rescue) => scanMoments(moments, tryAt(rescue), mostlyEndsWell)),
  ]);
  const curves = scans.map((points, i) => ({
    rescue: mitigations[i],
    points,
    saving: workingInterval(points, luck),
  }));
  const lastUs = ({ saving }: MitigationCurve): number => saving?.last.atUs ?? -1;
  const latestUs = Math.max(-1, ...curves.filter(({ rescue }) => !rescue.isAll).map(lastUs));
  return {
    trouble: incident,
    futures: count,
    luck,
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

function evenMoments(fromUs: number, toUs: number, count: number): number[] {
  return Array.from({ length: count + 1 }, (_, i) => floorToGrid(fromUs + ((toUs - fromUs) * i) / count));
}

/** Tries the moments, then refines around the first and the last good one. Bisection would miss good intervals. */
async function scanMoments(
  moments: readonly number[],
  tryAt: (atUs: number) => Promise<Futures | null>,
  isGood: (futures: Futures) => boolean,
): Promise<Futures[]> {
  const tried: { atUs: number; futures: Futures | null }[] = [];
  for (let next = moments; next.length > 0;) {
    tried.push(...(await Promise.all(next.map(async (atUs) => ({ atUs, futures: await tryAt(atUs) })))));
    tried.sort((a, b) => a.atUs - b.atUs);
    const [first, last] = trueIndexRange(tried.map(({ futures }) => futures !== null && isGood(futures)));
    const gaps = [first - 1, last].filter((index) => index >= 0 && index < tried.length - 1);
    const finer = gaps.flatMap((index) => evenMoments(tried[index].atUs, tried[index + 1].atUs, EDGE_STEPS));
    next = [...new Set(finer)].filter((us) => !tried.some(({ atUs }) => atUs === us));
  }
  return tried.flatMap(({ futures }) => futures ?? []);
}

/** The first and the last index of a true value; −1 for none. */
function trueIndexRange(values: readonly boolean[]): [first: number, last: number] {
  return [values.indexOf(true), values.lastIndexOf(true)];
}

function workingInterval(points: readonly Futures[], luck: readonly Futures[]): MitigationCurve['saving'] {
  const [first, last] = trueIndexRange(points.map(mostlyEndsWell));
  const helps = (point: Futures): boolean =>
    mostlyEndsWell(point) && !mostlyEndsWell(luck.find(({ atUs }) => atUs >= point.atUs) ?? point);
  return points.some(helps) ? { first: points[first], last: points[last] } : null;
}
