/** Aggregates and formats client metrics (throughput, error rate, requests in flight) for cards. Pure. */
import type { ClientSignals, SummaryView } from '../../protocol/messages';
import { errorRateOf } from '../../scenario/lab/signals';
import {
  formatRate,
  formatRatio,
  STUCK_MS,
  throughputUnit,
  formatFallbacks,
} from '../../scenario/text/signal-format';

/** A younger request is in flight too briefly to change the label of an idle client. */
const PENDING_MS = 500;

/** The combined signals of all clients among these nodes; undefined when there are no clients. */
export function combineSignals(summaries: readonly SummaryView[]): ClientSignals | undefined {
  const [first, ...others] = summaries.flatMap(({ signals }) => signals ?? []);
  return (
    first &&
    others.reduce(
      (sum, { throughput, fallback, errors, inFlight, waitingMs, hasRecentErrors }) => ({
        windowUs: sum.windowUs,
        throughput: sum.throughput + throughput,
        fallback: sum.fallback + fallback,
        errors: sum.errors + errors,
        inFlight: sum.inFlight + inFlight,
        waitingMs: Math.max(sum.waitingMs, waitingMs),
        hasRecentErrors: sum.hasRecentErrors === true || hasRecentErrors,
      }),
      first,
    )
  );
}

/** The requests in flight while some are stuck; otherwise 0. */
export function inFlightWhileStuck(signals: ClientSignals | undefined): number {
  return signals && signals.waitingMs >= STUCK_MS ? signals.inFlight : 0;
}

export function throughputLabel(signals: ClientSignals): string {
  return `${formatRate(signals.throughput)} ${throughputUnit(signals)}`;
}

export function errorRateLabel(signals: ClientSignals): string {
  if (signals.errors > 0) return `${formatRatio(errorRateOf(signals))} errors`;
  if (signals.fallback > 0) return formatFallbacks(signals);
  // The chart's window has no error, but one just before or after it may be on screen.
  if (signals.hasRecentErrors) return '';
  if (signals.throughput > 0) return 'no errors';
  // While nothing succeeds, "no errors" would read as good news.
  return signals.waitingMs >= PENDING_MS ? 'pending' : '';
}

/** A long label with throughput and error rate, and a short one with whichever matters more. */
export function signalLabels(signals: ClientSignals): [string, string] {
  const [throughput, errors] = [throughputLabel(signals), errorRateLabel(signals)];
  return [
    errors === '' ? throughput : `${throughput}, ${errors}`,
    signals.errors + signals.fallback > 0 ? errors : throughput,
  ];
}

export function windowLabel({ windowUs }: ClientSignals): string {
  return `last ${windowUs / 1e6} s`;
}
