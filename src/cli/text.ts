import { formatDuration } from '../kernel/shared/time';
import type { MetricSummary, RunSummary } from '../run/metrics/view';

/**
 * Tells whether a metric belongs to the whole run. The short text shows only these; `--json` also has those of single
 * nodes.
 */
function isOfRun(name: string): boolean {
  return !/^[^.]+\./.test(name) || name.startsWith('requests.');
}

function number(value: number): string {
  if (Number.isNaN(value)) return 'unknown';
  return Number.isInteger(value) ? String(value) : value.toPrecision(4);
}

function metricText(metric: MetricSummary): string {
  if ('p50' in metric) {
    const { count, mean, p50, p95, p99 } = metric;
    return `mean ${number(mean)}  p50 ${number(p50)}  p95 ${number(p95)}  p99 ${number(p99)}  n ${count}`;
  }
  if ('count' in metric) return `${number(metric.count)}  (${number(metric.rate)} /s)`;
  const { mean, last, unknownSec } = metric;
  if (Number.isNaN(mean)) return 'unknown';
  const gap = unknownSec === undefined ? '' : `  unknown for ${number(unknownSec)} s`;
  return `mean ${number(mean)}${gap}${Number.isNaN(last) ? ', also at the end' : ''}`;
}

/** Clients count these only for responses that carry data, which a service passes on from its store or its last call. */
const DATA_COUNTERS = ['reads', 'writesAcknowledged'];

/** Says so where these counters leave out successful requests. */
function noteOn(name: string, { metrics }: RunSummary): string {
  const total = (names: readonly string[]): number =>
    Object.entries(metrics).reduce(
      (sum, [one, metric]) => sum + (names.includes(one) && 'count' in metric ? metric.count : 0),
      0,
    );
  return DATA_COUNTERS.includes(name) && total(DATA_COUNTERS) < total(['goodputPerSec'])
    ? '  only responses that carry data'
    : '';
}

/** The summary of a run as text for users. */
export function summaryText(summary: RunSummary, heading: readonly string[] = []): string {
  const lines = [
    `${summary.lab.replace(/^.*#\/(.+?)\/m\/\d.*/s, '$1')}  seed ${summary.seed}  ${formatDuration(summary.untilUs)}  ${summary.events} events`,
    `hash ${summary.traceHash}`,
    ...heading,
    '',
    ...Object.entries(summary.metrics)
      .filter(([name]) => isOfRun(name))
      .map(([name, metric]) => `${name.padEnd(24)} ${metricText(metric)}${noteOn(name, summary)}`),
  ];
  if (summary.invariants.length > 0) lines.push('');
  for (const { id, held, firstBrokenAtUs } of summary.invariants) {
    lines.push(held ? `held     ${id}` : `violated ${id} at ${formatDuration(firstBrokenAtUs ?? 0)}`);
  }
  return `${lines.join('\n')}\n`;
}
