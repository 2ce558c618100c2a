/** The exact values of one window, for the tooltip and for screen readers. */
import type { ErrorReason } from '../../protocol/messages';
import type { LabSignals } from '../../scenario/lab/chart-spec';
import { SIGNAL_CHART_IDS } from '../../scenario/lab/signals';
import { formatRate, formatRatio } from '../../scenario/text/signal-format';
import { formatReading } from './ticks';
import { formatTime, type Range } from './time-axis';
import type { Chart, Frame, Trend } from './chart';
import { latencyFormat } from './latency-chart';
import type { Row } from './row';
import { valueAt } from './shapes';

export interface Readout {
  window: Range;
  title: string;
  rows: [name: string, value: string][];
}

const REASONS: Readonly<Record<ErrorReason, string>> = {
  rejected: 'rejected',
  timedOut: 'timed out',
  failed: 'failed',
  dropped: 'dropped',
  lost: 'lost in a crash',
};

function tableRows({ table, node }: Chart, us: number): Readout['rows'] {
  const unit = table.unit === '%' || table.unit === '' ? '' : ` ${table.unit}`;
  return table.columns.flatMap(({ title, points }): Readout['rows'] => {
    const value = valueAt(points, us);
    const text = formatReading(value, table.unit === '%' ? '%' : '') + unit;
    return Number.isNaN(value) ? [] : [[`${node ?? ''} ${title}`.trim(), text]];
  });
}

/** @param hovered the hovered chart, whose own lines are listed along with the signals */
export function readoutAt(row: Row, lab: LabSignals, hovered: Chart, us: number): Readout | null {
  const { signals, atUs, first, other } = row;
  const one = signals.windows.find(({ fromUs, toUs }) => fromUs <= us && us < toUs);
  if (!one) return null;
  const rate = (name: string, perSec: number, isAlways = false): Readout['rows'] =>
    perSec > 0 || isAlways ? [[name, `${formatRate(perSec)} req/s`]] : [];
  const latency = latencyFormat(lab);
  const compared = other?.windows.find(({ fromUs, toUs }) => fromUs === one.fromUs && toUs === one.toUs);
  const comparisonRows: Readout['rows'] =
    other && compared
      ? [
          ...rate(`throughput, ${other.name}`, compared.throughput, true),
          [`p99, ${other.name}`, latency(compared.p99Ms)],
        ]
      : [];
  // Explains the amber dotted line of the latency chart.
  const pending: Readout['rows'] =
    one.waitingMs > (one.p99Ms || 0) ? [['oldest request in flight', latency(one.waitingMs)]] : [];
  const signalRows: Readout['rows'] = [
    ...rate('offered', one.offered, true),
    ...rate('ok', one.ok, true),
    ...rate('fallback', one.fallback),
    ...Object.entries(REASONS).flatMap(([reason, name]) => rate(name, one.errorsBy[reason as ErrorReason])),
    ['error rate', formatRatio(one.errorRate)],
    ['p50', latency(one.p50Ms)],
    ['p99', latency(one.p99Ms)],
    ...pending,
    ...(signals.hasCache ? [['hit ratio', formatRatio(one.hitRatio)] as [string, string]] : []),
    ['in flight', formatRate(one.inFlight)],
    ...comparisonRows,
  ];
  const isSignal = (chart: Chart): boolean => SIGNAL_CHART_IDS.some((id) => id === chart.id);
  const otherCharts = [...new Set([...first.filter(({ isLesson }) => isLesson), hovered])].filter(
    (chart) => !isSignal(chart) && !chart.notes,
  );
  const endUs = Math.min(one.toUs, atUs);
  return {
    window: one,
    title: `${one.fromUs / 1e6} to ${formatTime(one.toUs)}${one.toUs > atUs ? ', so far' : ''}`,
    rows: [
      ...otherCharts.flatMap((chart) => tableRows(chart, endUs)),
      ...(first.some(isSignal) ? signalRows : []),
    ],
  };
}

/** A chart in one sentence. */
export function describeChart({ node, title, subtitle, readings }: Chart): string {
  const numbers = readings.map(({ before, number, words }) =>
    `${before ? `from ${before} to ` : ''}${number} ${words}`.trim(),
  );
  return `${`${node ?? ''} ${title}`.trim()} (${subtitle}): ${numbers.join(', ')}.`;
}

function describeTrend({ name, points, now, format }: Trend, cause: NonNullable<Frame['cause']>): string {
  const known = points.filter(({ value }) => !Number.isNaN(value));
  const before = known.findLast(({ us }) => us <= cause.atUs);
  // Without an earlier value, such as when the fault has scrolled out, the first one stands in.
  const start = before ?? known.at(0);
  const current = `now ${Number.isNaN(now) ? 'no value' : format(now)}`;
  if (!start) return `${name}: ${current}.`;
  const since = known.filter(({ us }) => us > cause.atUs && us >= start.us);
  const extreme = (word: string, sign: number): string[] => {
    const furthest = since.reduce((most, one) => (sign * one.value > sign * most.value ? one : most), start);
    const text = format(furthest.value);
    return text === format(start.value) ? [] : [`${word} ${text} at ${formatTime(furthest.us)}`];
  };
  const extremes = [...extreme('lowest', -1), ...extreme('highest', 1)];
  const when = before
    ? `before the ${cause.isFault ? 'fault' : 'change'} at ${formatTime(cause.atUs)}`
    : `at ${formatTime(start.us)}`;
  const last = since.at(-1);
  const unchanged = (us: number): string =>
    `unchanged ${format(now) === format(start.value) ? 'since' : `until ${formatTime(us)}`}`;
  const course = extremes.length > 0 ? extremes : [last ? unchanged(last.us) : 'no value since'];
  const parts = [`${format(start.value)} ${when}`, ...course, current];
  return `${name}: ${parts.join(', ')}.`;
}

/** For each measure of a chart: its value before the fault, its extremes since, and its current value. */
export function describeTrends({ trends = [] }: Chart, { cause, forecast }: Frame): string {
  return cause && forecast === undefined ? trends.map((trend) => describeTrend(trend, cause)).join(' ') : '';
}

/** The faults that a chart marks, in one sentence; empty without any. */
export function describeFaults({ faults, range }: Frame): string {
  const shown = faults.filter(
    ({ fromUs, toUs, words }) => words !== '' && toUs >= range.fromUs && fromUs <= range.toUs,
  );
  const faultTexts = shown.map(({ fromUs, words }) => `${words} at ${formatTime(fromUs)}`);
  return faultTexts.length === 0 ? '' : `Marked: ${faultTexts.join('; ')}.`;
}
