/** Builds the charts of throughput, hit ratio and requests in flight. Such request metrics are called signals. */
import type { SignalData, Signals } from '../../protocol/messages';
import type { LabSignals } from '../../scenario/lab/chart-spec';
import type { Ink } from '../pens/colours';
import { formatRate, formatRatio, throughputUnit } from '../../scenario/text/signal-format';
import { formatTime } from './time-axis';
import { fitAxis } from './axes';
import type { Chart, EarlierChart, Frame, Reading, Series, Trend } from './chart';
import { exemplarsOf, failedOf } from './exemplars';
import { anchorsOf, bars, highest, steps } from './shapes';

export interface SignalInput {
  /** During a forecast, the forecast's data. */
  data: SignalData;
  frame: Frame;
  /** The simulated time up to which there is data. */
  atUs: number;
  lab: LabSignals;
  /** The clients whose requests count; empty where that is obvious. */
  whose: string;
  /** During a forecast, the current signals of the actual run. */
  present?: Signals;
  /** The comparison run. If it is that of a lesson step (`isFirstRun`), only its p99 is plotted. */
  other?: { name: string; windows: readonly Signals[]; isFirstRun: boolean };
  /** During a lesson step, a headline number is grey unless the step has changed it. */
  isInStep: boolean;
  /** The latencies include links that are slowed for watching. */
  hasSlowedLinks?: boolean;
  earlier: (id: string) => EarlierChart | undefined;
}

/** A forecast's rates are means over its last seconds. */
const FORECAST_MEAN_US = 10_000_000;
/** Once windows are drawn, single requests return only below `returnShare` of these limits. */
const LOW_TRAFFIC = { perSec: 10, inOneWindow: 20, returnShare: 0.7 };

export function secondsOf({ fromUs, toUs }: Signals): number {
  return (toUs - fromUs) / 1e6;
}

export type Resolution = 'requests' | 'windows';

/** Tells whether traffic is low enough to draw each request individually. */
export function resolutionOf({ data: { baseline, windows }, earlier }: SignalInput, id: string): Resolution {
  const shown = earlier(id);
  const wasDense = shown?.plots === 'windows';
  if (wasDense && shown.isHeld) return 'windows';
  const share = wasDense ? LOW_TRAFFIC.returnShare : 1;
  const hasFew = (one: Signals): boolean =>
    secondsOf(one) <= 1 && (one.throughput + one.errors) * secondsOf(one) <= share * LOW_TRAFFIC.inOneWindow;
  const isSparse = baseline.offered < share * LOW_TRAFFIC.perSec && windows.every(hasFew);
  return isSparse ? 'requests' : 'windows';
}

/** Whether `count` exceeds `other` by more than a fifth of itself, and by more than Poisson noise (2 sigma). */
function clearlyExceeds(count: number, other: number): boolean {
  return count - other > Math.max(count / 5, 2 * Math.sqrt(count));
}

/** Says so if a wide range merges windows. */
function resolutionText({ windows: [first] }: SignalData): string | undefined {
  return first && secondsOf(first) > 1 ? `drawn per ${secondsOf(first)} s` : undefined;
}

/** The subtitle: what is counted, the time window of the headline number, and a note on that window. */
export function windowSubtitle(
  { data, present, atUs }: SignalInput,
  countedLabel: string | undefined,
  isMean: boolean,
  note?: string,
): string {
  const { now } = data;
  const { fromUs, toUs } = present ?? now;
  const windowText = `${fromUs / 1e6}–${formatTime(toUs)}`;
  const futureWindows = forecastWindows(data, present, atUs);
  const forecastText = isMean
    ? `mean of ${(futureWindows[0]?.fromUs ?? 0) / 1e6}–${formatTime(now.toUs)}`
    : `${now.fromUs / 1e6}–${formatTime(now.toUs)}`;
  return [countedLabel, present ? `${windowText} → ${forecastText}` : windowText, note, resolutionText(data)]
    .filter(Boolean)
    .join(', ');
}

function forecastWindows(
  { windows, now }: SignalData,
  present: Signals | undefined,
  atUs: number,
): Signals[] {
  const sinceUs = Math.max(present?.toUs ?? Infinity, now.toUs - FORECAST_MEAN_US);
  const completeWindows = windows.filter(({ fromUs, toUs }) => fromUs >= sinceUs && toUs <= atUs);
  return completeWindows.length > 0 ? completeWindows : [now];
}

/** A signal now, or its mean at the end of a forecast. */
function shownValue({ data, present, atUs }: SignalInput, read: (window: Signals) => number): number {
  const values = forecastWindows(data, present, atUs)
    .map(read)
    .filter((value) => !Number.isNaN(value));
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

/** One window has too few requests to tell which of two settings is better, so this covers all since the change. */
export function comparisonText(
  { data: { steady, previous }, present, isInStep, other }: SignalInput,
  format: (signals: Signals) => string,
): string | undefined {
  // Beside a run that the user compares, "before" means that run.
  if (!steady || !previous?.offered || present || isInStep || other?.isFirstRun === false) return undefined;
  return `${format(steady)} since ${formatTime(steady.fromUs)}; before: ${format(previous)}`;
}

export function readingInk({ isInStep }: SignalInput, hasChanged: boolean): Ink {
  return isInStep && !hasChanged ? 'ink2' : 'ink';
}

/** The parts that all charts of signals have in common. */
export function signalChart(
  { data, atUs }: SignalInput,
  unit: string,
  columns: Readonly<Record<string, (window: Signals) => number>>,
): Pick<Chart, 'paleFromUs' | 'table'> {
  const completeWindows = data.windows.filter(({ toUs }) => toUs <= atUs);
  return {
    paleFromUs: data.windows.at(completeWindows.length)?.fromUs,
    table: {
      unit,
      columns: Object.entries(columns).map(([title, read]) => ({
        title,
        points: completeWindows.map((window) => ({ us: window.toUs, value: read(window) })),
      })),
    },
  };
}

/** A signal in the complete windows, also those that have scrolled out since the fault. */
export function signalTrend(
  { data: { fault, windows, now }, atUs }: SignalInput,
  name: string,
  read: (window: Signals) => number,
  format: Trend['format'],
): Trend {
  const earlier = fault?.earlier ?? [];
  const shown = windows.filter(({ toUs }) => toUs > (earlier.at(-1)?.toUs ?? 0));
  const points = [...earlier, ...shown]
    .filter(({ toUs }) => toUs <= atUs)
    .map((window) => ({ us: window.toUs, value: read(window) }));
  return { name, points, now: read(now), format };
}

function throughputTrends(input: SignalInput): Trend[] {
  const perSec = (rate: number): string => `${formatRate(rate)} req/s`;
  const fallbacks = signalTrend(input, 'Fallbacks', ({ fallback }) => fallback, perSec);
  return [
    signalTrend(input, 'Error rate', ({ errorRate }) => errorRate, formatRatio),
    signalTrend(input, 'Throughput', ({ throughput }) => throughput, perSec),
    ...(highest(fallbacks.points) > 0 ? [fallbacks] : []),
  ];
}

const STACK = [
  { id: 'ok', ink: 'acc', base: () => 0 },
  { id: 'fallback', ink: 'warn', base: ({ ok }: Signals) => ok },
  { id: 'errors', ink: 'bad', base: ({ throughput }: Signals) => throughput },
] as const;

const topOf = ({ throughput, errors }: Signals): number => throughput + errors;

function outcomeBars({ data }: SignalInput, plots: Resolution): Series[] {
  const block = plots === 'requests' ? 1 / secondsOf(data.windows[0] ?? data.now) : undefined;
  return STACK.flatMap(({ id, ink, base }): Series | [] => {
    const nonEmpty = data.windows.filter((window) => window[id] > 0);
    if (nonEmpty.length === 0) return [];
    const points = bars(
      nonEmpty,
      (window) => ({ base: base(window), value: base(window) + window[id] }),
      block,
    );
    // A label above a stacked bar should name its top segment.
    const onTop = nonEmpty.filter((window) => base(window) + window[id] >= topOf(window) - 1e-9);
    const peak = Math.max(...nonEmpty.map((window) => window[id]));
    // The large numbers tell nothing of a burst of errors that is over.
    const isBurst =
      id === 'errors' && block === undefined && data.now.errors === 0 && peak > data.baseline.offered;
    const atPeak = nonEmpty.filter((window) => window[id] === peak);
    const label = isBurst
      ? { text: `errors, peak ${formatRate(peak)}/s`, anchors: anchorsOf(atPeak, topOf) }
      : { text: id, anchors: anchorsOf(onTop.length > 0 ? onTop : nonEmpty, topOf) };
    return { id, ink, points, fill: 'solid', label };
  });
}

/** The offered load, in the windows where it clearly exceeds the rate of completed requests. */
function offeredSeries({ data, atUs }: SignalInput): Series[] {
  const isAbove = (one: Signals): boolean =>
    one.toUs <= atUs &&
    clearlyExceeds(one.offered * secondsOf(one), (one.throughput + one.errors) * secondsOf(one));
  const read = (window: Signals): number => (isAbove(window) ? window.offered : NaN);
  const anchors = anchorsOf(data.windows, read);
  if (anchors.length === 0) return [];
  const peak = Math.max(...anchors.map(({ value }) => value));
  const isPeak = peak > 2 * data.now.offered && data.windows.every(({ offered }) => offered <= peak);
  const label = isPeak
    ? { text: `offered, peak ${formatRate(peak)}`, anchors: anchors.filter(({ value }) => value === peak) }
    : { text: 'offered', anchors };
  const points = steps(data.windows, read);
  return [{ id: 'offered', ink: 'ink2', points, fill: 'tint', stroke: 1.25, label }];
}

export function comparisonSeries({ other, atUs }: SignalInput, read: (window: Signals) => number): Series[] {
  const windows = other?.windows.filter(({ toUs }) => toUs <= atUs) ?? [];
  const anchors = anchorsOf(windows, read);
  if (!other || anchors.length === 0) return [];
  const label = { text: other.name, anchors };
  return [{ id: 'other', ink: 'ink2', points: steps(windows, read), stroke: 1.5, dash: '4 4', label }];
}

/** The throughput, and beside it the error rate, or else the share of fallbacks. */
function throughputReadings(input: SignalInput): Pick<Chart, 'readings' | 'hiddenReadings'> {
  const { data, present } = input;
  const [throughput = 0, fallback = 0, errors = 0] = (['throughput', 'fallback', 'errors'] as const).map(
    (name) => shownValue(input, (one) => one[name]),
  );
  const [count, baselineCount] = [
    throughput * secondsOf(data.now),
    data.baseline.throughput * secondsOf(data.now),
  ];
  const hasChanged =
    errors > 0 || clearlyExceeds(count, baselineCount) || clearlyExceeds(baselineCount, count);
  const rate: Reading = {
    id: 'throughput',
    number: formatRate(throughput),
    words: throughputUnit({ throughput, fallback, errors, inFlight: data.now.inFlight }),
    ink: readingInk(input, hasChanged),
    before: present && formatRate(present.throughput),
  };
  const shareOf = (id: string, share: number, ink: Ink): Reading => ({
    id,
    number: formatRatio(share),
    words: id,
    ink,
  });
  const errorRate = shareOf('errors', errors / (throughput + errors), errors > 0 ? 'bad' : 'ink2');
  const fallbacks = shareOf('fallbacks', fallback / throughput, 'warn');
  // A forecast needs the room for the current throughput.
  if (present && errors === 0) return { readings: [rate] };
  return errors === 0 && fallback > 0
    ? { readings: [rate, fallbacks], hiddenReadings: [errorRate] }
    : { readings: [rate, errorRate], hiddenReadings: [fallbacks] };
}

export function throughputChart(input: SignalInput): Chart {
  const { data, frame, lab, other } = input;
  const plots = resolutionOf(input, 'throughput');
  const outcomes = outcomeBars(input, plots);
  const compared = other?.isFirstRun === false ? comparisonSeries(input, ({ throughput }) => throughput) : [];
  const all = [...offeredSeries(input), ...outcomes, ...compared];
  return {
    id: 'throughput',
    title: 'Throughput',
    subtitle: windowSubtitle(input, lab.successes ?? input.whose, true),
    help:
      'Successful requests per second, fallbacks included. A request counts when it completes. The error rate ' +
      'is the fraction of completed requests that are errors.',
    ...throughputReadings(input),
    plots,
    emptyText:
      all.length === 0 && data.now.inFlight === 0 && frame.faults.length > 0 ? 'No requests' : undefined,
    series: all.length > STACK.length ? [...outcomes, ...compared] : all,
    exemplars: input.present ? undefined : exemplarsOf(data, failedOf),
    // A line that gives way to others was drawn until then, so the axis covers it too.
    ...fitAxis(all, frame.range, LOW_TRAFFIC.perSec),
    formatTop: formatRate,
    trends: throughputTrends(input),
    ...signalChart(input, 'req/s', {
      offered: (one) => one.offered,
      ok: (one) => one.ok,
      fallback: (one) => one.fallback,
      errors: (one) => one.errors,
    }),
  };
}

/** A hit ratio counts as changed if it differs from the baseline by more than this. */
const HIT_RATIO_THRESHOLD = 0.1;

export function hitRatioChart(input: SignalInput): Chart {
  const { data, present, lab, atUs, other } = input;
  const read = ({ hitRatio }: Signals): number => 100 * hitRatio;
  const ratio = shownValue(input, ({ hitRatio }) => hitRatio);
  const own: Series = {
    id: 'hit ratio',
    ink: 'acc',
    points: steps(data.windows, read, atUs),
    fill: 'tint',
    stroke: 2,
  };
  return {
    id: 'hit-ratio',
    title: 'Hit ratio',
    subtitle: windowSubtitle(input, lab.hits?.of, true, Number.isNaN(ratio) ? 'no lookups' : ''),
    help: 'The fraction of cache lookups that are hits.',
    readings: [
      {
        id: 'hit ratio',
        number: formatRatio(ratio),
        words: '',
        ink: readingInk(input, Math.abs(ratio - data.baseline.hitRatio) > HIT_RATIO_THRESHOLD),
        before: present && formatRatio(present.hitRatio),
      },
    ],
    comparison: comparisonText(input, ({ hitRatio }) => formatRatio(hitRatio)),
    series: [own, ...(other?.isFirstRun === false ? comparisonSeries(input, read) : [])],
    top: 100,
    formatTop: () => '100 %',
    trends: [signalTrend(input, 'Hit ratio', ({ hitRatio }) => hitRatio, formatRatio)],
    ...signalChart(input, '%', { 'hit ratio': read }),
  };
}

export function inFlightChart(input: SignalInput): Chart {
  const { data, frame, atUs, present } = input;
  const points = data.windows.map(({ toUs, inFlight }) => ({ us: Math.min(toUs, atUs), value: inFlight }));
  const series: Series[] = [{ id: 'in flight', ink: 'acc', points, fill: 'tint', stroke: 2 }];
  const before = present && formatRate(present.inFlight);
  return {
    id: 'in-flight',
    title: 'In flight',
    subtitle: `at ${formatTime(atUs)}`,
    help: 'Requests that have started and not completed.',
    readings: [
      { id: 'in flight', number: formatRate(data.now.inFlight), words: 'requests', ink: 'ink', before },
    ],
    series,
    ...fitAxis(series, frame.range, LOW_TRAFFIC.perSec),
    formatTop: formatRate,
    trends: [signalTrend(input, 'In flight', ({ inFlight }) => inFlight, formatRate)],
    ...signalChart(input, 'requests', { 'in flight': ({ inFlight }) => inFlight }),
    paleFromUs: undefined,
  };
}
