/**
 * Builds the lesson chart, the first of the row. It plots the lab's main metric (`figure`) or the effect of a fault.
 * In a lesson step it ends at the number that the narration quotes.
 */
import type { LessonChartData, StagedLessonStep, LessonRunSeries } from '../../protocol/messages';
import type { Counted } from '../../scenario/lab/lesson';
import type { Ink } from '../pens/colours';
import { afterNumber, formatNumber } from '../text/format';
import { formatLessonNumber, numberAt } from '../text/lesson-narration';
import { formatTime, type Range } from './time-axis';
import { fitAxis } from './axes';
import type { Chart, Frame, Point, Reading, Series } from './chart';
import { rateBars } from './rate-bars';
import { dots, highest, pointsFromPairs, valueAt, withoutLevelPoints } from './shapes';
import { stepAt, type ChartedStep, type Subject } from './subject';

/** What the chart calls its curve. With the `stat` `window`, the number covers the window of the standard charts. */
export interface Plotted extends Pick<Counted, 'says' | 'title' | 'per' | 'isCost'> {
  stat: Counted['stat'] | 'window';
  /** The words after the number 1. */
  one?: string;
  format?: (value: number) => string;
}

export interface LessonInput {
  subject: Subject;
  plotted: Plotted;
  /** The period of the standard charts' large numbers. */
  window: Range;
  /** The windows of the standard charts. */
  windows: readonly Range[];
  data: LessonChartData;
  /** The clients or the node that it is about; empty where that is obvious. */
  whose: string;
  frame: Frame;
  atUs: number;
  /** The comparison run, used outside lesson steps. */
  other?: { name: string; data: LessonChartData };
}

/** The metric over time in one run, with its latest value and caption. */
interface Curve {
  points: Point[];
  value: number;
  words: string;
}

const MIN_TOP = 4;

/** During a lesson step the chart plots the same samples from which the narration is written. */
function trackPoints(
  staged: StagedLessonStep,
  track: LessonRunSeries,
  untilUs: number,
  isRecovery: boolean,
): Point[] {
  const { now, everyUs } = staged;
  const { total = [], figure = [] } = track.numbers;
  // A recovery metric counts only the end of the step, so its curve is a sliding window of that same length.
  const windowSamples = isRecovery ? figure.length - 1 - figure.findIndex((value) => value >= 0) : Infinity;
  const points = total
    .map((value, i) => ({ us: now.atUs + i * everyUs, value: value - (total[i - windowSamples] ?? 0) }))
    .filter(({ us }) => us <= untilUs);
  const isBetweenSamples = !isRecovery && untilUs > (points.at(-1)?.us ?? Infinity);
  return isBetweenSamples
    ? [...points, { us: untilUs, value: numberAt(staged, track, 'total', untilUs) }]
    : points;
}

function curvesInStep({ data, atUs }: LessonInput, step: ChartedStep, metric: Plotted): [Curve, Curve?] {
  const { staged, firstRun } = step;
  const recovery = atUs >= staged.toldUs ? step.recovery : undefined;
  const isCount = metric.stat === 'count';
  const pointsBeforeStep = isCount
    ? []
    : pointsFromPairs(data.points).filter(({ us }) => us < staged.now.atUs);
  const curveOf = (track: LessonRunSeries, words: string, before: Point[]): Curve => {
    const points = [...before, ...trackPoints(staged, track, atUs, recovery !== undefined)];
    return { points, value: points.at(-1)?.value ?? (isCount ? 0 : NaN), words };
  };
  if (!firstRun?.figure) return [curveOf(staged.now, recovery ?? metric.says, pointsBeforeStep)];
  const isSameMetric = firstRun.figure.says === metric.says;
  const { before, now } = isSameMetric ? firstRun.names : { before: firstRun.figure.says, now: metric.says };
  // "With it" only makes sense after a sentence that names the fix, so derive a label that stands alone.
  const current = now === 'with it' ? before.replace(/^without/, 'with') : now;
  const unit = isSameMetric ? (/^m?s /.exec(metric.says)?.[0] ?? '') : '';
  return [curveOf(staged.now, unit + current, pointsBeforeStep), curveOf(staged.before, unit + before, [])];
}

function curvesInFreePlay({ data, other, atUs, frame }: LessonInput, metric: Plotted): [Curve, Curve?] {
  const words = frame.forecast === undefined ? metric.says : `${metric.says} at ${formatTime(atUs)}`;
  const current = { points: pointsFromPairs(data.points), value: data.value, words };
  if (!other) return [current];
  const points = pointsFromPairs(other.data.points).filter(({ us }) => us <= atUs);
  const value = valueAt(points, atUs);
  return Number.isNaN(value)
    ? [current]
    : [
        { ...current, words: 'in this run' },
        { points, value, words: other.name },
      ];
}

function subtitleOf({ plotted: { stat, per }, data: { sinceUs }, frame, window }: LessonInput): string {
  const when = frame.forecast === undefined ? 'now' : 'forecast';
  if (stat === 'window') return `${window.fromUs / 1e6}–${formatTime(window.toUs)}`;
  if (stat === 'last') return when;
  return `${stat === 'count' && !per ? 'total ' : ''}since ${formatTime(sinceUs)}`;
}

function inksOf(
  { subject: { step }, plotted }: LessonInput,
  { value, points }: Curve,
  isAfterFault: boolean,
  atUs: number,
): { curve: Ink; number: Ink } {
  if (step?.tone === 'fixed' && value === 0 && atUs < step.staged.toldUs)
    return { curve: 'acc', number: 'ink' };
  if (step?.tone === 'fixed')
    return { curve: highest(points) > 0 ? 'bad' : 'ok', number: value === 0 ? 'ok' : 'ink' };
  if (!isAfterFault) return { curve: 'acc', number: 'ink' };
  const curve = (step ? step.tone === 'cost' : plotted.isCost) ? 'warn' : 'bad';
  return { curve, number: value > 0 ? curve : 'ink' };
}

/** Whether the step's run ends above the one that it is compared with. The outcome decides, so that nothing swaps. */
function endsHigher({ now, before, toldUs, everyUs }: StagedLessonStep): boolean {
  const atOutcome = ({ numbers }: LessonRunSeries): number =>
    numbers.total?.[(toldUs - now.atUs) / everyUs] ?? NaN;
  return atOutcome(now) > atOutcome(before);
}

/** A caption without the part that the title says already. */
function withoutTitle(words: string, title: string): string {
  const at = ` ${words} `.toLowerCase().indexOf(` ${title} `.toLowerCase());
  return at < 0 ? words : `${words.slice(0, at).trim()}${words.slice(at + title.length)}`.trim();
}

function readingOf(
  id: string,
  curve: Curve,
  ink: Ink,
  { says, one, format }: Plotted,
  title: string,
): Reading {
  const [value, words] = [curve.value, withoutTitle(curve.words, title)];
  const number = (format ?? (value < 1e6 || Number.isNaN(value) ? formatLessonNumber : formatNumber))(value);
  if (one !== undefined)
    return { id, number, words: value === 1 ? words.replace(says, one) : words, ink, value };
  // The name of a run, such as "without keys", is not what the number counts.
  return { id, number, words: /^with(out)? /.test(words) ? words : afterNumber(number, words), ink, value };
}

function seriesOf(current: Curve, other: Curve | undefined, ink: Ink, isOnTop: boolean): Series[] {
  const endDot = (ofRun: Curve): Point[] => dots(ofRun.points.slice(-1));
  const compared: Series[] = other
    ? [
        {
          id: 'other',
          ink: 'ink2',
          points: withoutLevelPoints(other.points),
          fill: 'hatch',
          stroke: 1.5,
          dash: '4 4',
        },
        { id: 'other end', ink: 'ink2', points: endDot(other), stroke: 8 },
      ]
    : [];
  // A solid fill would hide a comparison run that is lower.
  const fill = ink === 'acc' || (other && isOnTop) ? 'tint' : 'solid';
  return [
    ...compared,
    { id: 'own', ink, points: withoutLevelPoints(current.points), stroke: 2, fill },
    { id: 'own end', ink, points: endDot(current), stroke: 8 },
  ];
}

/** A total that counts from the fault begins at zero just after it, also once that has scrolled out. */
function trendPoints(
  { plotted: { stat, per }, data: { sinceUs }, frame }: LessonInput,
  { points }: Curve,
): Point[] {
  const startsAtFault = stat === 'count' && !per && sinceUs >= (frame.cause?.atUs ?? Infinity);
  return startsAtFault ? [{ us: sinceUs + 1, value: 0 }, ...points.filter(({ us }) => us > sinceUs)] : points;
}

/** Free play asks when harm happened. A lesson step and a comparison ask how much, so they plot the total itself. */
function plotsRate({ subject, plotted, data, other }: LessonInput): boolean {
  return (
    plotted.stat === 'count' && data.startValue !== undefined && !subject.step && !subject.first && !other
  );
}

/** A total above an empty plot needs a word on where it comes from. */
function emptyTextOf(
  { plotted, frame: { range }, atUs }: LessonInput,
  { value }: Curve,
  recovery?: string,
): string {
  if (value > 0 && range.toUs >= atUs) return `All before ${formatTime(range.fromUs)}`;
  return plotted.stat === 'count' && !recovery && value === 0 ? 'None so far' : 'None in this period';
}

export function lessonChart(input: LessonInput): Chart {
  const { subject, plotted: metric, data, frame, atUs } = input;
  const step = subject.figure && frame.forecast === undefined ? stepAt(subject, atUs) : null;
  const [current, other] = step ? curvesInStep(input, step, metric) : curvesInFreePlay(input, metric);
  const recovery = step && atUs >= step.staged.toldUs ? step.recovery : undefined;
  const { curve, number } = inksOf(input, current, data.sinceUs > 0 && data.sinceUs <= atUs + 1, atUs);
  const isOnTop = !step || endsHigher(step.staged);
  const rate = plotsRate(input) ? rateBars(data, input.windows, atUs, curve) : undefined;
  const series = rate?.series ?? seriesOf(current, other, curve, isOnTop);
  const title = recovery ?? metric.title ?? metric.says;
  const readings = [
    readingOf('own', current, number, metric, title),
    ...(other ? [readingOf('other', other, 'ink2', metric, title)] : []),
  ];
  const { peak, top } = fitAxis(series, frame.range, MIN_TOP);
  const [name, format] = [
    title.charAt(0).toUpperCase() + title.slice(1),
    metric.format ?? formatLessonNumber,
  ];
  return {
    id: 'lesson',
    title: name,
    subtitle: recovery ? 'now' : [input.whose, subtitleOf(input)].filter(Boolean).join(', '),
    help: 'The key metric of this lab, or the main effect of your fault.',
    isLesson: true,
    readings: isOnTop ? readings : readings.reverse(),
    series,
    peak,
    top: metric.says === '%' && peak <= 100 ? Math.min(top, 100) : top,
    emptyText: peak > 0 || (current.value !== 0 && !rate) ? undefined : emptyTextOf(input, current, recovery),
    formatTop: rate ? (value) => `${format(value)}/s` : format,
    paleFromUs: rate?.paleFromUs,
    trends: [{ name, points: trendPoints(input, current), now: current.value, format }],
    table: {
      unit: '',
      columns: [
        ...[current, ...(other ? [other] : [])].map(({ words, points }) => ({
          title: other ? words : metric.says,
          points,
        })),
        ...(rate ? [{ title: `${metric.says} per second`, points: rate.points }] : []),
      ],
    },
  };
}
