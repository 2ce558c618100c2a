/** The chart of latency: p99 and p50, and the longest wait while requests are stuck. */
import type { Signals } from '../../protocol/messages';
import type { LabSignals } from '../../scenario/lab/chart-spec';
import { formatLatency, formatRate } from '../../scenario/text/signal-format';
import { cutOff, fitAxis } from './axes';
import type { Chart, Point, Reading, Series } from './chart';
import { exemplarsOf, slowestOf } from './exemplars';
import { anchorsOf, dots, highest, pointsFromPairs, steps } from './shapes';
import {
  comparisonSeries,
  comparisonText,
  readingInk,
  resolutionOf,
  signalChart,
  signalTrend,
  windowSubtitle,
  type Resolution,
  type SignalInput,
} from './signal-charts';

const MIN_TOP_MS = 10;
const MAX_SERIES = 3;
/** While requests succeed, pending ones raise the axis to at most this multiple of the highest latency. */
const MAX_PENDING_FACTOR = 2;
const DEMO_NETWORK_HELP =
  ' “Demo network” is no fault: messages travel slowly enough to be seen, which adds to every latency.';

/** The latency formatter of a lab. A lab with a compressed clock displays each simulated second as a minute. */
export function latencyFormat({ waits }: LabSignals): (ms: number) => string {
  return waits?.unit === 'min'
    ? (ms) => (Number.isNaN(ms) ? '–' : `${formatRate(ms / 1000)} min`)
    : formatLatency;
}

function differsByHalf(a: number, b: number): boolean {
  return Math.max(a, b) > 1.5 * Math.min(a, b);
}

/** Detects stalled requests. Percentiles cover only completed requests, so they hide a stall until a timeout fires. */
function isStuck({ data, lab }: SignalInput, { waitingMs, p99Ms }: Signals): boolean {
  const usualMs = Math.max(2 * data.baseline.p50Ms, data.baseline.p99Ms) || Infinity;
  return !lab.waits && waitingMs > 1.2 * (p99Ms || 0) && waitingMs > usualMs;
}

/** Also checks the last complete window, so that one slow request does not make the number flicker. */
function isStuckNow(input: SignalInput): boolean {
  const { now, windows } = input.data;
  return isStuck(input, now) && isStuck(input, windows.findLast(({ toUs }) => toUs === now.toUs) ?? now);
}

function pendingSeries(input: SignalInput): Series[] {
  const { data, atUs } = input;
  const completeWindows = data.windows.filter((one) => one.toUs <= atUs || isStuckNow(input));
  // The line reaches the playhead whenever the large number is the wait at the playhead.
  const isDrawn = (window: Signals): boolean => window.toUs > atUs || isStuck(input, window);
  const points = completeWindows.flatMap((window, i): Point[] => {
    const [us, before] = [Math.min(window.toUs, atUs), completeWindows[i - 1]];
    if (!isDrawn(window)) return [{ us, value: NaN }];
    const end = { us, value: window.waitingMs };
    if (before && isStuck(input, before)) return [end];
    // Extrapolates the age of the oldest request backwards, to its start or to the start of the window.
    const backMs = Math.min(window.waitingMs, (us - window.fromUs) / 1000);
    return [{ us: us - backMs * 1000, value: window.waitingMs - backMs }, end];
  });
  const anchors = points.filter(({ value }) => value > 0).reverse();
  if (anchors.length === 0) return [];
  return [
    { id: 'waiting', ink: 'warn', points, stroke: 2, dash: '0.1 5', label: { text: 'pending', anchors } },
  ];
}

/** A few hanging requests must not flatten the latencies of all others. In a stall, or a lesson step, they are the point. */
function fitSeries(
  { data, frame, isInStep }: SignalInput,
  series: readonly Series[],
): Pick<Chart, 'series' | 'peak' | 'top'> {
  const drawn = series.slice(0, MAX_SERIES);
  const whole = fitAxis(series, frame.range, MIN_TOP_MS);
  const completed = series.filter(({ id }) => id !== 'waiting');
  const limit = MAX_PENDING_FACTOR * fitAxis(completed, frame.range, MIN_TOP_MS).peak;
  if (isInStep || data.now.throughput === 0 || limit === 0 || whole.peak <= limit)
    return { ...whole, series: drawn };
  const limited = series.map((one) => cutOff(one, limit));
  const axis = fitAxis(limited, frame.range, MIN_TOP_MS);
  return { ...axis, series: drawn.map((one) => (one.id === 'waiting' ? cutOff(one, axis.top) : one)) };
}

/** A percentile of the first few requests of a window is noise, and the line would not end at the large number. */
function percentileOf({ atUs }: SignalInput, key: 'p50Ms' | 'p99Ms'): (window: Signals) => number {
  return (window) => (window.toUs <= atUs ? window[key] : NaN);
}

function p99Series(input: SignalInput, plots: Resolution): Series[] {
  const { data, atUs, lab } = input;
  const read = percentileOf(input, 'p99Ms');
  // The peak is that of the windows also where dots are drawn, so that it stays the same when the traffic rises.
  const peak = highest(anchorsOf(data.windows, read));
  const labelOf = (text: string, anchors: Point[]): Series['label'] => {
    const top = highest(anchors);
    return peak > 2 * (data.now.p99Ms || Infinity)
      ? { text: `peak ${latencyFormat(lab)(peak)}`, anchors: anchors.filter(({ value }) => value === top) }
      : { text, anchors };
  };
  if (plots === 'windows' || !data.latencies) {
    const [points, label] = [steps(data.windows, read, atUs), labelOf('p99', anchorsOf(data.windows, read))];
    return [{ id: 'p99', ink: 'acc', points, fill: 'tint', stroke: 2, label }];
  }
  const [ok, failed] = [pointsFromPairs(data.latencies.ok), pointsFromPairs(data.latencies.failed)];
  const requests: Series = { id: 'requests', ink: 'acc', points: dots(ok), stroke: 6 };
  if (failed.length === 0) return [{ ...requests, label: labelOf('per request', ok.toReversed()) }];
  const label = { text: 'failed', anchors: failed.toReversed() };
  return [
    { id: 'failed', ink: 'bad', points: dots(failed), stroke: 6, label },
    { ...requests, label: { text: 'ok', anchors: ok.toReversed() } },
  ];
}

function p50Series(input: SignalInput): Series[] {
  const { data, atUs } = input;
  const read = percentileOf(input, 'p50Ms');
  const label = { text: 'p50', anchors: anchorsOf(data.windows, read).reverse(), isOptional: true };
  return [{ id: 'p50', ink: 'ink2', points: steps(data.windows, read, atUs), stroke: 1, label }];
}

function p99Note({ data: { now } }: SignalInput): string {
  if (Number.isNaN(now.p99Ms)) return now.errors > 0 ? 'only errors' : 'none completed';
  const { slowErrors, throughput, errors } = now;
  const slow = slowErrors > now.errorsBy.timedOut ? 'slow errors' : 'timeouts';
  // Requests that fail fast are in no percentile. Where they are the majority, the note says what is left.
  if (slowErrors <= 0.01 * (slowErrors + throughput)) return '';
  return throughput === 0 && errors > 2 * slowErrors ? `${slow} only` : `with ${slow}`;
}

export function latencyChart(input: SignalInput): Chart {
  const { data, present, lab, other } = input;
  const { now } = data;
  const format = latencyFormat(lab);
  const compared = comparisonSeries(input, ({ fromUs, p99Ms }) => {
    const ownP99Ms = data.windows.find((window) => window.fromUs === fromUs)?.p99Ms ?? NaN;
    return !other?.isFirstRun || Number.isNaN(ownP99Ms) || differsByHalf(ownP99Ms, p99Ms) ? p99Ms : NaN;
  });
  const plots = resolutionOf(input, 'latency');
  const p50 = plots === 'windows' ? p50Series(input) : [];
  const series = [...p99Series(input, plots), ...pendingSeries(input), ...compared, ...p50];
  const p99: Reading = {
    id: 'p99',
    number: format(now.p99Ms),
    words: 'p99',
    ink: readingInk(input, differsByHalf(now.p99Ms, data.baseline.p99Ms)),
    before: present && format(present.p99Ms),
  };
  const pending: Reading = { id: 'pending', number: format(now.waitingMs), words: 'pending', ink: 'warn' };
  const showsPending = !present && isStuckNow(input);
  return {
    id: 'latency',
    title: 'Latency',
    subtitle: windowSubtitle(
      input,
      lab.waits?.title,
      false,
      p99Note(input) || (input.hasSlowedLinks ? 'demo network' : ''),
    ),
    help:
      'p99 is the time within which 99 % of the requests completed, and p50 is the median. Successes, fallbacks and timeouts count. Other errors count if they took longer than recent successes. “Pending”, in amber, is the age of the oldest request in flight.' +
      (input.hasSlowedLinks ? DEMO_NETWORK_HELP : ''),
    readings: showsPending ? [p99, pending] : [p99],
    hiddenReadings: [pending],
    plots,
    comparison: comparisonText(input, ({ p99Ms }) => format(p99Ms))?.replace(/^/, 'p99 '),
    exemplars:
      present || lab.waits ? undefined : exemplarsOf(data, (one) => slowestOf(one, isStuck(input, one))),
    ...fitSeries(input, series),
    formatTop: format,
    trends: [signalTrend(input, 'p99', ({ p99Ms }) => p99Ms, format)],
    ...signalChart(input, 'ms', {
      p50: (one) => one.p50Ms,
      p99: (one) => one.p99Ms,
      waiting: (one) => one.waitingMs,
    }),
  };
}
