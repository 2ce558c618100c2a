/** Picks a trace from the collector, converts it to a `Journey` for the waterfall chart, and describes it. Pure. */
import type { Trace, TraceHead, TraceRow } from '../../../nodes/telemetry/view';
import type { Hop, HopEnd, Journey } from '../../../protocol/messages';
import { totalDurationUs, outcomeLabel, formatLatency, SPAN_HOP_TYPE } from './describe';

/** Hysteresis: the shown trace stays unless another is closer to the target duration by more than this share of it. */
const HYSTERESIS = 0.15;

/** The number of the trace whose duration is closest to `us`; null without traces. */
export function traceNearDuration(
  summaries: readonly TraceHead[],
  us: number,
  shown: number | null,
): number | null {
  const distance = ({ fromUs, toUs }: TraceHead): number => Math.abs(toUs - fromUs - us);
  const minDistance = Math.min(...summaries.map(distance));
  const stillClose = summaries.find(
    (summary) => summary.number === shown && distance(summary) <= minDistance + HYSTERESIS * us,
  );
  return (stillClose ?? summaries.findLast((summary) => distance(summary) === minDistance))?.number ?? null;
}

/** The number of the newest trace with an error. One that is shown stays while it is listed. */
export function failedTrace(summaries: readonly TraceHead[], shown: number | null): number | null {
  const failed = summaries.filter(({ hasError }) => hasError);
  return (failed.find(({ number }) => number === shown) ?? failed.at(-1))?.number ?? null;
}

/** The outcome of a row. Services record the status of a request or a call in its `error` field. */
function outcomeOf({ call, span }: TraceRow): HopEnd {
  return ((call ?? span)?.error || 'completed') as HopEnd;
}

/** The index of the row to inspect first: where the error began, or else the one with the most self time. */
export function suspectRowIndex(rows: readonly TraceRow[]): number {
  const failed = rows.findLastIndex((row) => outcomeOf(row) !== 'completed');
  const times = rows.map(({ own }) => totalDurationUs(own));
  return failed >= 0 ? failed : times.indexOf(Math.max(...times));
}

function hopOf(row: TraceRow, at: number, rows: readonly TraceRow[]): Hop {
  const { parent, depth, service, call, span, own } = row;
  const { fromUs = 0, toUs = 0 } = call ?? span ?? {};
  const begunUs = span?.begunUs ?? Infinity;
  const waiting =
    span && begunUs > span.fromUs ? [{ name: 'waiting', fromUs: span.fromUs, toUs: begunUs }] : [];
  const serving = own.map((interval) => ({
    name: 'serving',
    fromUs: Math.max(interval.fromUs, begunUs),
    toUs: interval.toUs,
  }));
  return {
    parent,
    depth,
    from: rows[parent]?.service ?? 'a caller',
    to: service,
    type: SPAN_HOP_TYPE,
    call: at,
    attempt: 1,
    sentUs: fromUs,
    arrivedUs: span?.fromUs ?? null,
    answeredUs: span?.toUs ?? null,
    endedUs: toUs,
    deadlineUs: 0,
    end: outcomeOf(row),
    spans: [...waiting, ...serving.filter((interval) => interval.toUs > interval.fromUs)],
    critical: at === suspectRowIndex(rows) ? own : [],
    message: { link: -1, number: 0 },
  };
}

export function journeyOf({ number, rows }: Trace['picture']): Journey {
  const hops = rows.map(hopOf);
  const { sentUs = 0, endedUs = 0, end } = hops[0] ?? {};
  return { request: number, startedUs: sentUs, endedUs, good: end === 'completed', hops };
}

/** The summary above the chart: the outcome, the service responsible, and any defect of the trace itself. */
export function describeTrace({ number, rows }: Trace['picture']): string {
  const [root, suspect] = [rows[0]?.span, rows[suspectRowIndex(rows)]];
  if (!root || !suspect) return '';
  const took = formatLatency(root.toUs - root.fromUs);
  const name = `Trace ${number}`;
  const says =
    outcomeOf(suspect) === 'completed'
      ? `${name} took ${took}. ${suspect.service} needed the most: ${formatLatency(totalDurationUs(suspect.own))}.`
      : `${name} ${root.error ? 'failed after' : 'took'} ${took}. The error began at ${suspect.service}.`;
  return [says, ...rows.flatMap(traceDefectsOf).slice(0, 1)].join(' ');
}

function traceDefectsOf({ service, call, span }: TraceRow): string[] {
  if (!span)
    return [call?.error ? `${service} sent no span.` : `The span of ${service} is missing from this trace.`];
  if (!call || span.fromUs >= call.fromUs) return [];
  return [`${service} seems to begin before it was called: a clock is wrong.`];
}

/** One row in words. */
export function describeSpanRow(row: TraceRow): string {
  const { service, call, span, own } = row;
  const callerText = call
    ? ` Its caller waited ${formatLatency(call.toUs - call.fromUs)}: ${outcomeLabel(outcomeOf(row))}.`
    : '';
  if (!span) return `There is no span of ${service}.${callerText}`;
  const calls =
    span.calls.length > 0 ? `, ${formatLatency(totalDurationUs(own))} of that without its calls` : '';
  return `The span of ${service} took ${formatLatency(span.toUs - span.fromUs)}${calls}.${callerText}`;
}
