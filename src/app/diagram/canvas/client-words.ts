/** The signals of clients in words, the same on every card. Pure. */
import type { ClientSignals, SummaryView } from '../../../protocol/messages';
import { errorRateOf } from '../../../scenario/signals';
import { formatRate, formatRatio } from '../../../scenario/signal-format';

/** The signals of all clients among these nodes together; undefined when there is none. */
export function signalsOfAll(summaries: readonly SummaryView[]): ClientSignals | undefined {
  const [first, ...others] = summaries.flatMap(({ signals }) => signals ?? []);
  return (
    first &&
    others.reduce(
      (sum, { throughput, errors, inFlight, waitingMs }) => ({
        windowUs: sum.windowUs,
        throughput: sum.throughput + throughput,
        errors: sum.errors + errors,
        inFlight: sum.inFlight + inFlight,
        waitingMs: Math.max(sum.waitingMs, waitingMs),
      }),
      first,
    )
  );
}

/** Requests are stuck when the oldest one in flight has waited for so long. */
const STUCK_MS = 2_500;

/** The requests in flight while some are stuck; otherwise 0. */
export function inFlightWhileStuck(signals: ClientSignals | undefined): number {
  return signals && signals.waitingMs >= STUCK_MS ? signals.inFlight : 0;
}

export function throughputWords({ throughput }: ClientSignals): string {
  return `${formatRate(throughput)} req/s`;
}

export function errorWords(signals: ClientSignals): string {
  return signals.errors > 0 ? `${formatRatio(errorRateOf(signals))} errors` : 'no errors';
}

/** Both signals, and for less room the one that matters more. */
export function signalWordings(signals: ClientSignals): [string, string] {
  const [throughput, errors] = [throughputWords(signals), errorWords(signals)];
  return [`${throughput}, ${errors}`, signals.errors > 0 ? errors : throughput];
}

export function windowWords({ windowUs }: ClientSignals): string {
  return `last ${windowUs / 1e6} s`;
}
