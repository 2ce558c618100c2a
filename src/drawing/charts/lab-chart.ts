/** Builds a chart from a `ChartSpec` that a lab declares. */
import type { ChartData } from '../../protocol/messages';
import { isLevel, type ChartSeries, type ChartSpec } from '../../scenario/lab/chart-spec';
import type { Ink } from '../pens/colours';
import { epochInk } from '../pens/epochs';
import { formatLatency } from '../../scenario/text/signal-format';
import { formatReading } from './ticks';
import { formatTime } from './time-axis';
import { isFractionChart, displayUnit } from './units';
import { fitAxis } from './axes';
import type { Chart, EarlierChart, Frame, Point, Series } from './chart';
import { SPREAD_SUFFIX } from './paint';
import { highest, pointsFromPairs, valueAt } from './shapes';

type Nodes = readonly { id: string; group: string }[];

/** For one line, the band that contains 90 % of the runs that differ only in their seed. */
export interface SpreadBand {
  label: string;
  points: readonly (readonly [sec: number, low: number, high: number])[];
}

export interface LabChartInput {
  spec: ChartSpec;
  data: ChartData;
  nodes: Nodes;
  /** Nodes that are not part of the system now. */
  absent: ReadonlySet<string>;
  frame: Frame;
  /** The window length. `wholeUs` is the end of the last complete window. */
  stepUs: number;
  wholeUs: number;
  /** The comparison run. */
  other?: { name: string; data: ChartData };
  /** The maximum number of lines to draw. */
  maxLines: number;
  earlier?: EarlierChart;
}

interface Line {
  label: string;
  /** The group member that the line belongs to, if any. */
  node: string | null;
  ink: Ink;
  series: ChartSeries;
}

const INKS = { calm: 'acc', good: 'ok', warn: 'warn', bad: 'bad', muted: 'ink3' } as const;

/** The lines of a chart, in the order in which the worker sends them. */
export function linesOf(spec: ChartSpec, nodes: Nodes): Line[] {
  return spec.series.flatMap((series, index): Line[] => {
    const inkAt = (i: number): Ink => (series.colour ? INKS[series.colour] : epochInk(i + 1));
    if (series.of === undefined) return [{ label: series.label, node: null, ink: inkAt(index), series }];
    return nodes
      .filter(({ id, group }) => group === series.of || id === series.of)
      .map(({ id }, i) => ({ label: `${id} ${series.label}`.trim(), node: id, ink: inkAt(i), series }));
  });
}

/** The points of a line, in its display unit. Counts and rates omit the incomplete window, which would mislead. */
export function pointsOf(spec: ChartSpec, { lines }: ChartData, line: Line, wholeUs: number): Point[] {
  const flat = lines.find(({ label }) => label === line.label)?.points ?? [];
  const points = pointsFromPairs(flat, 1e6, isFractionChart(spec) ? 100 : 1);
  return isLevel(line.series.stat) ? points : points.filter(({ us }) => us <= wholeUs);
}

function linePoints(points: readonly Point[], { series }: Line): Point[] {
  if (!isLevel(series.stat)) return [...points];
  return points.flatMap((point, i) => [{ ...point, us: points[i - 1]?.us ?? point.us }, point]);
}

type PlottedLine = Line & { points: Point[] };

/** A line replaces a drawn one only if they differ by this share of the highest. */
const CLEAR_LEAD = 0.25;

const labelsOf = (lines: readonly Line[]): string => lines.map(({ label }) => label).join('\n');

/**
 * Limits the number of lines. For a group it keeps the highest members and the lowest, since a lagging member matters
 * as much as a leading one. Otherwise it keeps the first line, which has the headline, and the highest others.
 */
function selectLines(
  lines: readonly PlottedLine[],
  { maxLines, earlier }: LabChartInput,
): readonly PlottedLine[] {
  if (lines.length <= maxLines) return lines;
  const isGroup = lines.every(({ node }) => node !== null);
  const magnitude = ({ points }: PlottedLine): number =>
    isGroup ? points.reduce((sum, { value }) => sum + (value || 0), 0) : highest(points);
  const rank = (some: readonly PlottedLine[]): PlottedLine[] =>
    some.toSorted((a, b) => magnitude(b) - magnitude(a));
  const sorted = isGroup ? rank(lines) : [...lines.slice(0, 1), ...rank(lines.slice(1))];
  const best = isGroup ? [...sorted.slice(0, maxLines - 1), ...sorted.slice(-1)] : sorted.slice(0, maxLines);
  const drawn = lines.filter(({ label }) => earlier?.plots?.split('\n').includes(label));
  const [bestSizes = [], drawnSizes = []] = [best, drawn].map((some) => rank(some).map(magnitude));
  const isAsGood = bestSizes.every(
    (size, i) => Math.abs(size - (drawnSizes[i] ?? NaN)) <= CLEAR_LEAD * (bestSizes[0] ?? 0),
  );
  return drawn.length === maxLines && (earlier?.isHeld || isAsGood)
    ? drawn
    : lines.filter((line) => best.includes(line));
}

function windowLabel({ stat, overSec = 5 }: ChartSeries, { stepUs, data }: LabChartInput): string {
  if (isLevel(stat)) return 'now';
  const isTrailing = stat === 'ratio' || data.lines.some(({ samples }) => samples >= 0);
  return `last ${formatTime(isTrailing ? overSec * 1e6 : stepUs)}`;
}

/** Says which line the headline number belongs to. The highest member of a group changes too often to be named. */
function lineCaption({ node, label }: Line, all: readonly Line[]): string {
  if (all.length === 1) return node === null ? '' : `at ${node}`;
  return all.every((line) => line.node !== null) ? '(highest)' : `(${label})`;
}

function seriesOf(
  { spec, frame, wholeUs, other }: LabChartInput,
  plotted: readonly PlottedLine[],
  isSingle: boolean,
): Series[] {
  const labelled = (text: string, points: readonly Point[]): Series['label'] => ({
    text,
    anchors: points.filter(({ us, value }) => us >= frame.range.fromUs && !Number.isNaN(value)).reverse(),
  });
  return plotted.flatMap((line, i): Series[] => {
    const { label, ink, points } = line;
    const current: Series = {
      id: label,
      ink,
      points: linePoints(points, line),
      stroke: 2,
      ...(isSingle ? { fill: 'tint' } : { label: labelled(label, points) }),
    };
    if (!other) return [current];
    const compared = pointsOf(spec, other.data, line, wholeUs).filter(({ us }) => us <= frame.playheadUs);
    const name = i === 0 ? labelled(`dashed: ${other.name}`, compared) : undefined;
    return [
      current,
      {
        id: `${label} other`,
        ink,
        points: linePoints(compared, line),
        stroke: 1.5,
        dash: '4 4',
        label: name,
      },
    ];
  });
}

export function labChart(input: LabChartInput): Chart {
  const { spec, data, frame, wholeUs } = input;
  const unit = displayUnit(spec);
  const all = linesOf(spec, input.nodes)
    .map((line) => ({ ...line, points: pointsOf(spec, data, line, wholeUs) }))
    .filter(({ node, points }) => node === null || !input.absent.has(node) || highest(points) > 0);
  const plotted = selectLines(all, input);
  const series = seriesOf(input, plotted, all.length === 1);
  const latestValue = ({ points }: PlottedLine): number => valueAt(points, Infinity);
  const [mainLine] = all.every(({ node }) => node !== null)
    ? all.toSorted((a, b) => (latestValue(b) || 0) - (latestValue(a) || 0))
    : all;
  const value = mainLine ? latestValue(mainLine) : NaN;
  const format = (one: number): string =>
    unit === 'ms' ? formatLatency(one) : formatReading(Number.isNaN(one) ? null : one, unit);
  const captionParts = [
    unit === 'ms' || unit === '%' ? '' : unit,
    mainLine ? lineCaption(mainLine, all) : '',
  ];
  const specTop = (spec.top ?? 0) * (isFractionChart(spec) ? 100 : 1);
  const { peak, top } = fitAxis(series, frame.range, 0);
  return {
    id: spec.id,
    title: spec.title,
    subtitle: [
      mainLine && windowLabel(mainLine.series, input),
      plotted.length < all.length && `${plotted.length} of ${all.length} drawn`,
    ]
      .filter(Boolean)
      .join(', '),
    help: spec.help,
    readings: [
      { id: 'main', number: format(value), words: captionParts.filter(Boolean).join(' '), ink: 'ink' },
    ],
    plots: labelsOf(plotted),
    series,
    peak,
    top: specTop > 0 && peak <= specTop ? specTop : top || 1,
    formatTop: format,
    trends: plotted.map((line) => ({
      name: all.length === 1 ? spec.title : line.label,
      points: line.points,
      now: latestValue(line),
      format,
    })),
    table: { unit, columns: all.map(({ label, points }) => ({ title: label, points })) },
  };
}

/** The chart with the spread over other seeds behind its lines. */
export function withSpreads(chart: Chart, bands: readonly SpreadBand[]): Chart {
  const factor = chart.table.unit === '%' ? 100 : 1;
  const spreadSeries = bands.flatMap(({ label, points }): Series | [] => {
    const ink = chart.series.find(({ id }) => id === label)?.ink;
    const range = points.map(([sec, low, high]) => ({
      us: sec * 1e6,
      base: low * factor,
      value: high * factor,
    }));
    return ink ? { id: label + SPREAD_SUFFIX, ink, fill: 'tint', points: range } : [];
  });
  return spreadSeries.length === 0 ? chart : { ...chart, series: [...spreadSeries, ...chart.series] };
}
