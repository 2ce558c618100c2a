/** The signals of clients in words, the same on every card. Pure. */
import type { ClientSignals, ShownFace } from '../../../protocol/messages';
import { errorRateOf } from '../../../scenario/signals';
import { formatRate, formatRatio } from '../../../ui/format';

/** The signals of all clients among these nodes together; undefined when there is none. */
export function signalsOfAll(faces: readonly ShownFace[]): ClientSignals | undefined {
  const [first, ...others] = faces.flatMap(({ signals }) => signals ?? []);
  return (
    first &&
    others.reduce(
      (sum, { throughput, errors, pending }) => ({
        windowUs: sum.windowUs,
        throughput: sum.throughput + throughput,
        errors: sum.errors + errors,
        pending: sum.pending + pending,
      }),
      first,
    )
  );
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
