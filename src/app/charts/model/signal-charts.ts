/** Builds the charts of throughput, hit ratio and requests in flight. Such request metrics are called signals. */
import type { SignalData, Signals } from '../../../protocol/messages';
import type { LabSignals } from '../../../scenario/chart-spec';
import type { Ink } from '../../../ui/colours';
import { formatRate, formatRatio, throughputUnit, formatFallbacks } from '../../../scenario/signal-format';
import { formatTime } from '../time-axis';
import { fitAxis } from './axes';
import type { Chart, Frame, Reading, Series } from './chart';
import { anchorsOf, bars, steps } from './shapes';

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
}

/** A forecast's rates are means over its last seconds. */
const FORECAST_MEAN_US = 10_000_000;
const LOW_TRAFFIC = { perSec: 10, inOneWindow: 20 };

export function secondsOf({ fromUs, toUs }: Signals): number {
  return (toUs - fromUs) / 1e6;
}

/** Whether traffic is low enough to draw each request individually. */
export function hasFewRequests({ baseline, windows }: SignalData): boolean {
  return (
    baseline.offered < LOW_TRAFFIC.perSec &&
    windows.every(
      (one) =>
        secondsOf(one) <= 1 && (one.throughput + one.errors) * secondsOf(one) <= LOW_TRAFFIC.inOneWindow,
    )
  );
}

/** Whether `count` exceeds `other` by more than a fifth of itself, and by more than Poisson noise (2 sigma). */
function clearlyExceeds(count: number, other: number): boolean {
  return count - other > Math.max(count / 5, 2 * Math.sqrt(count));
}

/** Says so if a wide range merges windows. */
export function resolutionText({ now, windows }: SignalData): string | undefined {
  const plottedSec = secondsOf(windows[0] ?? now);
  return plottedSec > secondsOf(now) ? `drawn per ${plottedSec} s` : undefined;
}

/** The subtitle: what is counted, and the time window of the headline number. */
export function windowSubtitle(
  { data, present, atUs }: SignalInput,
  countedLabel: string | undefined,
  isMean: boolean,
): string {
  const { now } = data;
  const { fromUs, toUs } = present ?? now;
  const windowText = `${fromUs / 1e6}–${formatTime(toUs)}`;
  const futureWindows = forecastWindows(data, present, atUs);
  const forecastText = isMean
    ? `mean of ${(futureWindows[0]?.fromUs ?? 0) / 1e6}–${formatTime(now.toUs)}`
    : `at ${formatTime(now.toUs)}`;
  return [countedLabel, present ? `${windowText} → ${forecastText}` : windowText, resolutionText(data)]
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
  { data: { steady, previous }, present, isInStep }: SignalInput,
  format: (signals: Signals) => string,
): string | undefined {
  if (!steady || !previous?.offered || present || isInStep) return undefined;
  return `${format(steady)} since ${formatTime(steady.fromUs)}; before the change: ${format(previous)}`;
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

const STACK = [
  { id: 'ok', ink: 'acc', base: () => 0 },
  { id: 'fallback', ink: 'warn', base: ({ ok }: Signals) => ok },
  { id: 'errors', ink: 'bad', base: ({ throughput }: Signals) => throughput },
] as const;

function outcomeBars({ data }: SignalInput): Series[] {
  const block = hasFewRequests(data) ? 1 / secondsOf(data.windows[0] ?? data.now) : undefined;
  return STACK.flatMap(({ id, ink, base }): Series | [] => {
    const nonEmpty = data.windows.filter((window) => window[id] > 0);
    if (nonEmpty.length === 0) return [];
    const points = bars(
      nonEmpty,
      (window) => ({ base: base(window), value: base(window) + window[id] }),
      block,
    );
    // A label above a stacked bar should name its top segment.
    const onTop = nonEmpty.filter(
      (window) => base(window) + window[id] >= window.throughput + window.errors - 1e-9,
    );
    const anchors = anchorsOf(
      onTop.length > 0 ? onTop : nonEmpty,
      (window) => window.throughput + window.errors,
    );
    const peak = Math.max(...nonEmpty.map((window) => window[id]));
    // The large numbers tell nothing of a burst of errors that is over.
    const isBurst =
      id === 'errors' && block === undefined && data.now.errors === 0 && peak > data.baseline.offered;
    const text = isBurst ? `errors, peak ${formatRate(peak)}/s` : id;
    return { id, ink, points, fill: 'solid', label: { text, anchors } };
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
  const text = isPeak ? `offered, peak ${formatRate(peak)}` : 'offered';
  const points = steps(data.windows, read);
  return [{ id: 'offered', ink: 'ink2', points, fill: 'tint', stroke: 1.25, label: { text, anchors } }];
}

export function comparisonSeries({ other, atUs }: SignalInput, read: (window: Signals) => number): Series[] {
  const windows = other?.windows.filter(({ toUs }) => toUs <= atUs) ?? [];
  const anchors = anchorsOf(windows, read);
  if (!other || anchors.length === 0) return [];
  const label = { text: other.name, anchors };
  return [{ id: 'other', ink: 'ink2', points: steps(windows, read), stroke: 1.5, dash: '4 4', label }];
}

/** What became of the requests in a window without errors. */
function outcomeWords({ throughput, fallback }: Signals): string {
  if (fallback > 0) return formatFallbacks({ throughput, fallback });
  return throughput > 0 ? 'no errors' : 'none completed';
}

export function throughputChart(input: SignalInput): Chart {
  const { data, frame, present, lab, other } = input;
  const outcomes = outcomeBars(input);
  const compared = other?.isFirstRun === false ? comparisonSeries(input, ({ throughput }) => throughput) : [];
  const all = [...offeredSeries(input), ...outcomes, ...compared];
  const [throughput, errors] = [
    shownValue(input, (one) => one.throughput),
    shownValue(input, (one) => one.errors),
  ];
  const [count, baselineCount] = [
    throughput * secondsOf(data.now),
    data.baseline.throughput * secondsOf(data.now),
  ];
  const fallback = shownValue(input, (one) => one.fallback);
  const unit = throughputUnit({ throughput, fallback, errors, inFlight: data.now.inFlight });
  const readings: Reading[] = [
    {
      number: formatRate(throughput),
      words: present || errors > 0 ? unit : `${unit}, ${outcomeWords(data.now)}`,
      ink: readingInk(
        input,
        errors > 0 || clearlyExceeds(count, baselineCount) || clearlyExceeds(baselineCount, count),
      ),
      before: present && formatRate(present.throughput),
    },
  ];
  const errorRate = present ? errors / (throughput + errors) : data.now.errorRate;
  if (errors > 0) readings.push({ number: formatRatio(errorRate), words: 'errors', ink: 'bad' });
  return {
    id: 'throughput',
    title: 'Throughput',
    subtitle: windowSubtitle(input, lab.successes ?? input.whose, true),
    help:
      'Successful requests per second, fallbacks included. A request counts when it completes. The error rate ' +
      'is the fraction of completed requests that are errors.',
    readings,
    series: all.length > STACK.length ? [...outcomes, ...compared] : all,
    // A line that gives way to others was drawn until then, so the axis covers it too.
    ...fitAxis(all, frame.range, LOW_TRAFFIC.perSec),
    formatTop: formatRate,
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
    subtitle: windowSubtitle(input, lab.hits?.of, true),
    help: 'The fraction of cache lookups that are hits.',
    readings: [
      {
        number: formatRatio(ratio),
        words: Number.isNaN(ratio) ? 'no lookups' : '',
        ink: readingInk(input, Math.abs(ratio - data.baseline.hitRatio) > HIT_RATIO_THRESHOLD),
        before: present && formatRatio(present.hitRatio),
      },
    ],
    comparison: comparisonText(input, ({ hitRatio }) => formatRatio(hitRatio)),
    series: [own, ...(other?.isFirstRun === false ? comparisonSeries(input, read) : [])],
    top: 100,
    formatTop: () => '100 %',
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
    readings: [{ number: formatRate(data.now.inFlight), words: 'requests', ink: 'ink', before }],
    series,
    ...fitAxis(series, frame.range, LOW_TRAFFIC.perSec),
    formatTop: formatRate,
    ...signalChart(input, 'requests', { 'in flight': ({ inFlight }) => inFlight }),
    paleFromUs: undefined,
  };
}
