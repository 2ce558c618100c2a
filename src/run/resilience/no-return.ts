/**
 * Finds the point of no return: the last moment at which each mitigation would still have prevented or ended an
 * incident. This file chooses the moments to try, and submits the simulations as jobs.
 */
import { US_PER_S } from '../../kernel/time';
import type { Ask, BreakingPlan, Effort, Futures, JobOf, Rescue, Trouble } from './jobs';
import { rescued } from './rescues';

const MOMENTS = 12;
const FUTURES = { most: 20, least: 4 };
const MOST_RESCUES = 5;
const BUDGET_EVENTS = 4_000_000;
/** All moments are multiples of this. */
const GRID_US = US_PER_S / 10;
/** The interval around a boundary is divided into this many steps, repeatedly, down to `GRID_US`. */
const EDGE_STEPS = 4;

/** A mitigation works when at least this share of its futures ends well. */
export const SAVES = 0.75;

export const saves = ({ well }: Futures): boolean => well >= SAVES;

/** How well one mitigation works, depending on when it is applied. */
export interface Curve {
  rescue: Rescue;
  /** In order of time, at the moments at which the mitigation can be applied. */
  points: Futures[];
  /** The first and the last moment at which it works; null when it is no better than doing nothing. */
  saving: { first: Futures; last: Futures } | null;
}

export interface NoReturn {
  trouble: Trouble;
  futures: number;
  /** The control group: the futures without any mitigation. */
  luck: Futures[];
  curves: Curve[];
  /** The titles of mitigations that were left out to save time. */
  untried: string[];
}

/** @returns the curves, or the reason why there are none */
export async function findNoReturn(
  { inputs }: BreakingPlan,
  about: JobOf<'trouble'>,
  ask: Ask,
  { onProgress, budgetEvents = BUDGET_EVENTS }: Effort = {},
): Promise<NoReturn | string> {
  const trouble = await ask({ does: 'trouble', ...about });
  if (typeof trouble === 'string') return trouble;
  const { fromUs, toUs, endUs, eventsPerSec } = trouble;
  const rescues = trouble.rescues.slice(0, MOST_RESCUES);
  // A mitigation may work only just after a fault, so those moments are tried too.
  const early = inputs.map(({ atUs }) => onGrid(atUs) + GRID_US).filter((us) => us > fromUs && us <= toUs);
  const moments = [...new Set([...steps(fromUs, toUs, MOMENTS - 1), ...early.slice(-MOST_RESCUES)])];
  const jobs = (moments.length + EDGE_STEPS) * (rescues.length + 1);
  const afforded = budgetEvents / ((jobs * eventsPerSec * (endUs - (fromUs + toUs) / 2)) / US_PER_S);
  if (afforded < 1 / 2)
    return 'This run has too much traffic to try it again so often, so lower its load and ask again.';
  const count = Math.max(FUTURES.least, Math.min(FUTURES.most, Math.floor(afforded)));
  let done = 0;
  const tryAt = (rescue: Rescue | null) => async (atUs: number) => {
    const changed = rescue ? rescued(inputs, rescue, atUs) : inputs;
    const futures = changed && (await ask({ does: 'futures', trouble, atUs, inputs: changed, count }));
    onProgress?.(
      Math.min(0.99, ++done / jobs),
      rescue ? `Trying ${rescue.title}` : 'Trying without any repair',
    );
    return futures;
  };
  const [luck, ...scans] = await Promise.all([
    scan(moments, tryAt(null), ({ well }) => well > 0),
    ...rescues.map((rescue) => scan(moments, tryAt(rescue), saves)),
  ]);
  const curves = scans.map((points, i) => ({ rescue: rescues[i], points, saving: savingOf(points, luck) }));
  const lastUs = ({ saving }: Curve): number => saving?.last.atUs ?? -1;
  const latestUs = Math.max(-1, ...curves.filter(({ rescue }) => !rescue.isAll).map(lastUs));
  return {
    trouble,
    futures: count,
    luck,
    curves: curves
      .filter(
        (curve) =>
          curve.points.length > 0 && (!curve.rescue.isAll || latestUs < 0 || lastUs(curve) > latestUs),
      )
      .sort((a, b) => Number(!a.saving) - Number(!b.saving) || lastUs(a) - lastUs(b)),
    untried: trouble.rescues.slice(MOST_RESCUES).map(({ title }) => title),
  };
}

export function onGrid(us: number): number {
  return Math.floor(us / GRID_US) * GRID_US;
}

function steps(fromUs: number, toUs: number, count: number): number[] {
  return Array.from({ length: count + 1 }, (_, i) => onGrid(fromUs + ((toUs - fromUs) * i) / count));
}

/** Tries the moments, then refines around the first and the last good one. Bisection would miss good intervals. */
async function scan(
  moments: readonly number[],
  tryAt: (atUs: number) => Promise<Futures | null>,
  isGood: (futures: Futures) => boolean,
): Promise<Futures[]> {
  const tried: { atUs: number; futures: Futures | null }[] = [];
  for (let next = moments; next.length > 0;) {
    tried.push(...(await Promise.all(next.map(async (atUs) => ({ atUs, futures: await tryAt(atUs) })))));
    tried.sort((a, b) => a.atUs - b.atUs);
    const [first, last] = goodStretch(tried.map(({ futures }) => futures !== null && isGood(futures)));
    const gaps = [first - 1, last].filter((index) => index >= 0 && index < tried.length - 1);
    const finer = gaps.flatMap((index) => steps(tried[index].atUs, tried[index + 1].atUs, EDGE_STEPS));
    next = [...new Set(finer)].filter((us) => !tried.some(({ atUs }) => atUs === us));
  }
  return tried.flatMap(({ futures }) => futures ?? []);
}

/** The first and the last index of a true value; −1 for none. */
function goodStretch(values: readonly boolean[]): [first: number, last: number] {
  return [values.indexOf(true), values.lastIndexOf(true)];
}

function savingOf(points: readonly Futures[], luck: readonly Futures[]): Curve['saving'] {
  const [first, last] = goodStretch(points.map(saves));
  const helps = (point: Futures): boolean =>
    saves(point) && !saves(luck.find(({ atUs }) => atUs >= point.atUs) ?? point);
  return points.some(helps) ? { first: points[first], last: points[last] } : null;
}
