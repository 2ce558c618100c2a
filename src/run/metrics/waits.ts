/** The median and the longest wait over time, from the single waits that the metrics keep. */
import { undecidedSinceUs } from '../../kernel/asked';
import type { FastWindow, Metrics } from '../../kernel/metrics';
import { windowsBetween } from '../../kernel/readings';
import { US_PER_MS, US_PER_S } from '../../kernel/time';
import { ENDED, readWait, type Wait } from '../../kernel/waits';
import { endsStep, STEADY_US, steadySums } from './steady';

/** A point covers the shortest time, and up to the longest until it has so many waits. */
const COVERS = { shortestUs: 200_000, longestUs: US_PER_S, waits: 12 };
/** The usual wait is the median of so many first answers of the run. */
const FIRST_ANSWERS = 64;

export interface WaitsAsk {
  fromUs: number;
  toUs: number;
  stepUs: number;
  /** Indices of the nodes whose waits count. */
  nodes: readonly number[];
  /** The shortest time that a median covers. */
  medianUs?: number;
  /** Leaves out the requests that their source has marked, or all but the good answers. */
  without?: 'aside' | 'unanswered';
}

/** Indices of the nodes at which requests have begun. */
export function clientsIn({ asked }: Metrics): number[] {
  return asked.flatMap((counts, index) => (counts ? index : []));
}

function medianOf(values: number[]): number {
  return values.sort((a, b) => a - b)[Math.ceil(values.length / 2) - 1] ?? NaN;
}

/** Twice the usual wait. A quick refusal would make a broken system look fast, so only a longer failure counts. */
function longUsOf({ fast }: Metrics, own: (waits: readonly number[]) => Wait[]): number {
  const first: number[] = [];
  for (let i = 0; i < fast.length && first.length < FIRST_ANSWERS; i++)
    for (const { ended, tookUs } of own(fast[i].waits)) if (ended === ENDED.answered) first.push(tookUs);
  return 2 * (medianOf(first) || 0);
}

/** For each window: it lies in a long stretch in which no wait ends. A line must not run on into it. */
function silentIn(windows: readonly FastWindow[], counts: readonly number[]): boolean[] {
  const silent = counts.map(() => false);
  for (let i = 0, first = 0; i < counts.length; i++) {
    if (counts[i] > 0) first = i + 1;
    else if (windows[i].toUs - windows[first].fromUs >= STEADY_US) silent.fill(true, first, i + 1);
  }
  return silent;
}

/**
 * Two lines of seconds and milliseconds. The median is of the waits that have just ended, and NaN while none ends. The
 * longest is that of the last second. It also counts those who still wait, so that a standstill shows before its first
 * timeout.
 */
export function waitLines(m: Metrics, nowUs: number, ask: WaitsAsk): [median: number[], longest: number[]] {
  const { fromUs, toUs, stepUs, nodes, without, medianUs = COVERS.shortestUs } = ask;
  const isLeftOut = ({ isAside, ended }: Wait): boolean =>
    without === 'aside' ? isAside : without === 'unanswered' && ended !== ENDED.answered;
  const own = (waits: readonly number[]): Wait[] =>
    waits.map(readWait).filter((wait) => nodes.includes(wait.node) && !isLeftOut(wait));
  const longUs = longUsOf(m, own);
  const windows = windowsBetween(m, fromUs - STEADY_US, nowUs, nowUs);
  const all = windows.map(({ waits }) => own(waits));
  const counted = all.map((waits) =>
    waits
      .filter(({ ended, tookUs }) => ended !== ENDED.failed || tookUs > longUs)
      .map(({ tookUs }) => tookUs),
  );
  const counts = counted.map(({ length }) => length);
  const silent = silentIn(windows, counts);
  // For each window: since when the oldest has waited, of those that end after it.
  const sinceUs = windows.map(() => Infinity);
  let oldestUs = without === 'unanswered' ? Infinity : undecidedSinceUs(m, nodes);
  for (let i = windows.length - 1; i >= 0; i--) {
    sinceUs[i] = oldestUs;
    oldestUs = Math.min(oldestUs, windows[i].toUs - Math.max(0, ...counted[i]));
  }
  const lines: [number[], number[]] = [[], []];
  for (const [i, { toUs: us }] of windows.entries()) {
    if (us <= fromUs || us > toUs || !endsStep(windows, i, stepUs)) continue;
    const waitsUs = us - sinceUs[i] > longUs ? us - sinceUs[i] : 0;
    const lately: number[] = [];
    let hasFailed = false;
    for (let k = i; k >= 0; k--) {
      const coveredUs = us - windows[k].toUs;
      const isEnough = lately.length >= COVERS.waits || (lately.length > 0 && coveredUs >= COVERS.longestUs);
      if (coveredUs >= Math.max(medianUs, stepUs) && (isEnough || coveredUs >= STEADY_US)) break;
      hasFailed ||= lately.length === 0 && all[k].length > 0 && counts[k] === 0;
      lately.push(...counted[k]);
    }
    // A pause between two batches is no standstill: somebody must wait or fail.
    const hasStopped = (waitsUs > 0 || hasFailed) && steadySums(windows, i, counts).count === 0;
    const median = hasStopped || silent[i] ? NaN : medianOf(lately);
    let mostUs = Math.max(waitsUs, (ask.medianUs ? median : lately.at(-1)) || 0);
    for (let k = i; k >= 0 && us - windows[k].toUs < US_PER_S; k--) mostUs = Math.max(mostUs, ...counted[k]);
    const longest = Number.isNaN(median) ? waitsUs || NaN : mostUs;
    lines[0].push(us / US_PER_S, median / US_PER_MS);
    lines[1].push(us / US_PER_S, longest / US_PER_MS);
  }
  return lines;
}
