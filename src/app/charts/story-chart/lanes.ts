/** The lanes below the requests: response time, the hit ratio of a cache, and the lab's own figure. */
import type { ChartData } from '../../../protocol/messages';
import type { Opened } from '../../../protocol/opened';
import type { LabRows, LaneSpec } from '../../../scenario/chart-spec';
import { isLevel, type ChartSeries, type ChartSpec, type Lab } from '../../../scenario/types';
import { formatNumber } from '../../../ui/format';
import { isShare, shownUnit } from '../units';

type Rows = Pick<Lab, 'charts'> & LabRows;

/** The median as the line, and the longest wait as the edge above it. */
export const RESPONSE_TIME: LaneSpec = {
  id: 'response-time',
  title: 'Response time',
  unit: 'ms',
  help: 'Half of the waits that have just ended were shorter than the median. The band is the slowest of the last second, and also counts those who still wait. Timeouts and slow failures count, and quick refusals do not.',
  series: [],
  waits: {},
};

/** A histogram of a lane is read over its shortest window. */
const PROMPT = { isPrompt: true, overSec: 1 };

export const FAILED: ChartSpec = {
  id: 'failed',
  title: 'Failed requests',
  unit: '/s',
  help: 'Requests that got no good answer, per second, at the time they were sent.',
  series: [{ label: '', metric: 'errorsPerSec', stat: 'rate' }],
};

export const MOST_LANES = 3;

/** The lanes of a lab. Its throughput stands above them, in the columns. */
export function lanesOf(lab: Rows, caches: readonly string[]): LaneSpec[] {
  const [hits, own] = [hitRatioOf(lab, caches), figureOf(lab)];
  const { title = RESPONSE_TIME.title, unit = RESPONSE_TIME.unit, of } = lab.waits ?? {};
  const lanes = [
    { ...RESPONSE_TIME, title, unit, waits: { of, medianUs: lab.medianUs } },
    hits,
    own?.title !== hits?.title && own,
  ];
  return lanes.filter((lane) => !!lane);
}

/** Ids of the caches that count their hits. */
export function cachesOf(opened: Opened | null): string[] {
  const countsHits = (id: string) => opened?.metrics.some(({ name }) => name === `${id}.hits`);
  return opened?.nodes.flatMap(({ id, glyph }) => (glyph === 'cache' && countsHits(id) ? id : [])) ?? [];
}

/** The share of reads that the caches answer; null without a cache. */
function hitRatioOf({ charts, hits }: Rows, caches: readonly string[]): ChartSpec | null {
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
    title: hits?.title ?? 'Hit ratio',
    unit: '',
    top: 1,
    help,
    series: [{ ...series, ...PROMPT, over: hits?.over ?? series.over }],
  };
}

/**
 * The lab's own figure, as a chart with one series: the one that the lab names, or the first of its first chart that
 * is neither of times nor of rates, or at least not of times.
 */
export function figureOf({ charts, figure }: Rows): ChartSpec | null {
  if (figure === false) return null;
  if (typeof figure === 'object' && 'metric' in figure) {
    const { title, metric, stat } = figure;
    const series = [{ label: '', metric, stat, ...PROMPT }];
    return { id: 'figure', title, unit: stat === 'rate' ? '/s' : '', help: title, series };
  }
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
    series: series.map((one) => ({ ...one, ...PROMPT })),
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
export function timeLane({ lines }: ChartData, unit = 'ms'): Lane {
  const line = pointsOf(lines.slice(0, 1));
  const edge = pointsOf(lines.slice(1, 2));
  return { line, edge, top: highest([...line, ...edge]), steps: false, unit };
}

const FAILED_OVER_US = 400_000;

/** A lane of the failed requests: the mean of a short time up to each column. */
export function failedLane(
  columns: readonly { atUs: number; failed: number; undecided: number }[],
  columnUs: number,
): Lane {
  const count = Math.ceil(FAILED_OVER_US / columnUs);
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
  const read = pointsOf(lines, stat === 'lowest');
  // Hits and reads are counted at different moments, so a short stretch can have more hits.
  const line = read.map(({ sec, value }) => ({
    sec,
    value: Math.min(spec.id === 'hit-ratio' ? 1 : value, value) * factor,
  }));
  const unit = shownUnit(spec);
  const top = spec.id === 'hit-ratio' ? 100 : highest(line);
  return { line, edge: [], top, steps: isLevel(stat), unit };
}

export function pointsOf(lines: readonly { points: ArrayLike<number> }[], least = false): LanePoint[] {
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

export function highest(points: readonly LanePoint[]): number {
  return points.reduce((most, { value }) => (value > most ? value : most), 0);
}

/** The value at the top of some lanes that share a place: round, and so high that a flat line stays in the middle. */
export function topOf(lane: Lane, ...others: readonly (Lane | null)[]): number {
  const most = Math.max(lane.top, ...others.map((other) => other?.top ?? 0));
  if (lane.unit === '%') return [25, 50, 100].find((share) => share >= most) ?? roundTop(most);
  const above = lane.steps ? 1.2 : 2;
  return roundTop(
    Math.max(most, above * Math.min(lane.top, ...lane.line.map(({ value }) => value || Infinity))),
  );
}

/** The next round number for the end of a scale. */
export function roundTop(wanted: number): number {
  if (wanted <= 0) return 0;
  const power = 10 ** Math.floor(Math.log10(wanted));
  const step = [1, 1.5, 2, 3, 5].find((one) => one * power >= wanted) ?? 10;
  return Number((step * power).toPrecision(2));
}

/** From a second on, milliseconds are written as seconds. A lane in minutes has a thousand to the minute. */
export function inLargerUnit(value: number, unit: string): { value: number; unit: string } {
  if (unit === 'min') return { value: value / 1000, unit };
  return unit === 'ms' && value >= 1000 ? { value: value / 1000, unit: 's' } : { value, unit };
}

/** A time in milliseconds as it is read out. */
export function timeWords(ms: number, ofLane: string): { value: string; unit: string } {
  const { value, unit } = inLargerUnit(ms, ofLane);
  return { value: formatNumber(unit !== 'ms' ? Number(value.toPrecision(2)) : Math.round(value)), unit };
}

/** The last value of a line until a time; null when there was none. */
export function laneAt(points: readonly LanePoint[], sec: number): LanePoint | null {
  const point = points.findLast((one) => one.sec <= sec + 1e-6) ?? points.at(0);
  return point && !Number.isNaN(point.value) ? point : null;
}

/** The usual values are read from this much time before a fault. */
const USUAL_SEC = 8;

/**
 * Tells whether a time hurts at a moment: since the last fault before it, it has grown by half and by more than the eye sees,
 * and is above all that came shortly before the fault.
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
  return now.value > 1.5 * usual && now.value > Math.max(usual + 20, highest(before));
}
