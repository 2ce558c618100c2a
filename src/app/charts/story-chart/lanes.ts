/** The lanes below the requests: response time, the hit ratio of a cache, and the lab's own figure. */
import type { ChartData } from '../../../protocol/messages';
import type { Opened } from '../../../protocol/opened';
import { isLevel, type ChartSeries, type ChartSpec, type Lab } from '../../../scenario/types';
import { isShare, shownUnit } from '../units';

/** Cards read their numbers over this time, so the lab's figure does too. */
const CARD_SEC = 2.5;

/** A refusal comes at once, and would make a broken system look fast. So only timeouts count beside the answers. */
const WAITED = {
  metric: ['responseTimeMs', 'timeoutTimeMs'],
  overSec: 2,
  endsWith: ['requests.completed', 'requests.timedOut'],
};

/** The median as the line, and the slowest of a hundred as the edge above it. */
export const RESPONSE_TIME: ChartSpec = {
  id: 'response-time',
  title: 'Response time',
  unit: 'ms',
  help: 'Time until a request has its good answer, or its client gives up, in the last 2 s. Half of the requests take less than p50, one in a hundred takes more than p99.',
  series: [
    { label: 'p50', stat: 'p50', ...WAITED },
    { label: 'p99', stat: 'p99', ...WAITED },
  ],
};

const THROUGHPUT: ChartSpec = {
  id: 'throughput',
  title: 'Answered',
  unit: '/s',
  help: 'Requests that get a good answer, per second.',
  series: [{ label: '', metric: 'throughputPerSec', stat: 'rate' }],
};

export const FAILED: ChartSpec = {
  id: 'failed',
  title: 'Failed requests',
  unit: '/s',
  help: 'Requests that got no good answer, per second, at the time they were sent.',
  series: [{ label: '', metric: 'errorsPerSec', stat: 'rate' }],
};

export const MOST_LANES = 3;

/** The lanes of a lab. @param needsThroughput the columns above the axis are not the answers */
export function lanesOf(
  lab: Pick<Lab, 'charts' | 'figure'>,
  caches: readonly string[],
  needsThroughput: boolean,
): ChartSpec[] {
  const [hits, own] = [hitRatioOf(lab, caches), figureOf(lab)];
  const lanes = [RESPONSE_TIME, needsThroughput && THROUGHPUT, hits, own?.title !== hits?.title && own];
  return lanes.filter((lane) => !!lane).slice(0, MOST_LANES);
}

/** Ids of the caches that count their hits. */
export function cachesOf(opened: Opened | null): string[] {
  const countsHits = (id: string) => opened?.metrics.some(({ name }) => name === `${id}.hits`);
  return opened?.nodes.flatMap(({ id, glyph }) => (glyph === 'cache' && countsHits(id) ? id : [])) ?? [];
}

/** The share of reads that the caches answer; null without a cache. */
function hitRatioOf({ charts }: Pick<Lab, 'charts'>, caches: readonly string[]): ChartSpec | null {
  const [first, second] = caches;
  if (!first) return null;
  const own = charts
    .filter(({ title }) => title === 'Hit ratio')
    .flatMap(({ series }) => series)
    .find(({ metric }) => /(^|\.)hits$/.test(String(metric)));
  const metric = caches.map((id) => `${id}.hits`);
  // Several caches are levels: a read hits at one of them, or at none.
  const over = second && charts.flatMap(({ series }) => series).find((one) => one.over === 'reads')?.over;
  const series: ChartSeries = own ?? {
    label: '',
    stat: 'ratio',
    ...(over ? { metric, over } : { metric: `${first}.hits`, over: `${first}.lookups` }),
  };
  const help = 'Share of the reads that a cache answers. Of several caches side by side, that of the best.';
  return {
    id: 'hit-ratio',
    title: 'Hit ratio',
    unit: '',
    top: 1,
    help,
    series: [
      { ...series, overSec: CARD_SEC, endsWith: series.over === undefined ? undefined : [series.over] },
    ],
  };
}

/**
 * The lab's own figure, as a chart with one series: the one that the lab names, or the first of its first chart that
 * is neither of times nor of rates, or at least not of times.
 */
export function figureOf({ charts, figure }: Pick<Lab, 'charts' | 'figure'>): ChartSpec | null {
  const own = typeof figure === 'object' ? figure : null;
  const chart =
    charts.find(({ id }) => id === (own?.chart ?? figure)) ??
    charts.find(({ unit }) => unit !== 'ms' && unit !== '/s') ??
    charts.find(({ unit }) => unit !== 'ms');
  if (!chart) return null;
  const series = chart.series.filter(({ label }) => label === (own?.series ?? label)).slice(0, 1);
  return {
    ...chart,
    title: own?.title ?? chart.title,
    series: series.map((one) => ({ ...one, overSec: CARD_SEC })),
  };
}

/** A value of a lane at a time. */
export interface LanePoint {
  sec: number;
  value: number;
}

/** A lane that is ready to be drawn. */
export interface Lane {
  /** The upper line of a band; empty when there is none. */
  edge: readonly LanePoint[];
  line: readonly LanePoint[];
  /** The value at the top of the lane. */
  top: number;
  /** Values hold until the next one. */
  steps: boolean;
  /** Unit of the values as they are written. */
  unit: string;
}

/** A lane of the response time: its second line is the edge. */
export function timeLane({ lines }: ChartData): Lane {
  const line = pointsOf(lines.slice(0, 1));
  const edge = pointsOf(lines.slice(1, 2));
  return { line, edge, top: highest([...line, ...edge]), steps: false, unit: 'ms' };
}

/** A lane of the failed requests: the mean of the second up to each column. */
export function failedLane(
  columns: readonly { atUs: number; failed: number; undecided: number }[],
  columnUs: number,
): Lane {
  const count = Math.ceil(1e6 / columnUs);
  // Requests that may still fail must not look like a recovery.
  const open = columns.findLastIndex(({ undecided, failed }) => failed > 0 || undecided === 0) + 1;
  const line = columns.slice(0, open).map(({ atUs }, i) => {
    const failed = columns.slice(Math.max(0, i + 1 - count), i + 1).reduce((sum, one) => sum + one.failed, 0);
    return { sec: atUs / 1e6, value: (failed * 1e6) / (count * columnUs) };
  });
  return { line, edge: [], top: highest(line), steps: false, unit: FAILED.unit };
}

/** A lane of the lab's figure. Of several nodes it shows the one with the most, or the least where the chart is of that. */
export function figureLane(spec: ChartSpec, { lines }: ChartData): Lane {
  const stat = spec.series[0]?.stat ?? 'mean';
  const factor = isShare(spec) ? 100 : 1;
  const read = pointsOf(lines, stat === 'lowest').map((point) => ({ ...point, value: point.value * factor }));
  // The number beside a lane is a point of its line.
  const line = stat === 'rate' ? read.map((point) => steadyAt(read, point.sec) ?? point) : read;
  const unit = shownUnit(spec);
  const top = unit === '%' ? ([25, 50].find((share) => share >= highest(line)) ?? 100) : highest(line);
  return { line, edge: [], top, steps: isLevel(stat), unit };
}

function pointsOf(lines: ChartData['lines'], least = false): LanePoint[] {
  const points: LanePoint[] = [];
  for (const { points: numbers } of lines) {
    for (let i = 0; i < numbers.length; i += 2) {
      const sec = numbers[i] ?? 0;
      const value = numbers[i + 1] ?? NaN;
      const known = points[i / 2];
      const wins = !known || Number.isNaN(known.value) || (least ? value < known.value : value > known.value);
      if (wins) points[i / 2] = { sec, value };
    }
  }
  return points;
}

function highest(points: readonly LanePoint[]): number {
  return points.reduce((most, { value }) => (value > most ? value : most), 0);
}

/** The value at the top of some lanes that share a place: round, and so high that a flat line stays in the middle. */
export function topOf(lane: Lane, ...others: readonly (Lane | null)[]): number {
  const most = Math.max(lane.top, ...others.map((other) => other?.top ?? 0));
  if (lane.unit === '%' || most === 0) return most;
  const wanted = Math.max(most, 2 * Math.min(lane.top, ...lane.line.map(({ value }) => value || Infinity)));
  const power = 10 ** Math.floor(Math.log10(wanted));
  const step = [1, 1.5, 2, 3, 5].find((one) => one * power >= wanted) ?? 10;
  return Number((step * power).toPrecision(2));
}

/** From a second on, milliseconds are written as seconds. */
export function inLargerUnit(value: number, unit: string): { value: number; unit: string } {
  return unit === 'ms' && value >= 1000 ? { value: value / 1000, unit: 's' } : { value, unit };
}

/** The last value of a line until a time; null when there was none. */
export function laneAt(points: readonly LanePoint[], sec: number): LanePoint | null {
  const point = points.findLast((one) => one.sec <= sec + 1e-6) ?? points.at(0);
  return point && !Number.isNaN(point.value) ? point : null;
}

/** A rate is the mean of this much time: single steps have too few events. */
const STEADY_SEC = 2;

/** The mean of the last values until a time; null when there was none. */
export function steadyAt(points: readonly LanePoint[], sec: number): LanePoint | null {
  const last = laneAt(points, sec);
  if (!last) return null;
  let [sum, length] = [0, 0];
  for (const [i, point] of points.entries()) {
    if (point.sec > last.sec || point.sec <= last.sec - STEADY_SEC || Number.isNaN(point.value)) continue;
    const lasted = point.sec - (points[i - 1]?.sec ?? point.sec);
    sum += point.value * lasted;
    length += lasted;
  }
  return length > 0 ? { sec: last.sec, value: sum / length } : last;
}

/** The usual values are read from this much time before a fault. */
const USUAL_SEC = 8;

/**
 * Tells whether a time hurts at a moment: since the last fault before it, it has grown by half and by more than the eye sees.
 * @param faults when they began, in seconds
 */
export function hurts(points: readonly LanePoint[], sec: number, faults: readonly number[]): boolean {
  const since = faults.findLast((at) => at <= sec);
  const now = laneAt(points, sec);
  if (since === undefined || !now || now.sec <= since) return false;
  const before = points.filter(
    (point) => point.sec <= since && point.sec > since - USUAL_SEC && point.value > 0,
  );
  const usual = before.reduce((sum, { value }) => sum + value, 0) / before.length;
  return now.value > 1.5 * usual && now.value > usual + 20;
}
