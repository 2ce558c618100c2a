/** Short status texts for the servers and clients of a ring. Pure. */
import type { SummaryView } from '../../../protocol/messages';
import { formatNumber } from '../../text/format';
import {
  errorRateLabel,
  inFlightWhileStuck,
  combineSignals,
  throughputLabel,
} from '../../diagram/client-labels';

/** The label of the meter in a client's summary that counts its outstanding requests. */
const IN_FLIGHT_METER = 'in flight';

/**
 * A short status of the clients: the number of requests that are stuck or waiting for a leader, or else the error rate
 * or throughput.
 * @param isStepping counts every pending request as waiting
 */
export function describeClients(
  summaries: readonly SummaryView[],
  { hasLeader, isStepping }: Record<'hasLeader' | 'isStepping', boolean>,
): { says: string; tone: 'calm' | 'warn' | 'bad' } {
  const sum = (valueOf: (summary: SummaryView) => number | undefined): number =>
    summaries.reduce((all, summary) => all + (valueOf(summary) ?? 0), 0);
  const inFlightCount = sum(({ meters }) =>
    Number(meters.find(({ label }) => label === IN_FLIGHT_METER)?.text ?? 0),
  );
  const signals = combineSignals(summaries);
  const pendingCount = hasLeader && !isStepping ? inFlightWhileStuck(signals) : inFlightCount;
  if (pendingCount > 0) return { says: `${formatNumber(pendingCount)} pending`, tone: 'warn' };
  if (!signals) return { says: '', tone: 'calm' };
  if (signals.errors > 0) return { says: errorRateLabel(signals), tone: 'bad' };
  return { says: hasLeader ? throughputLabel(signals) : 'no leader', tone: 'calm' };
}
