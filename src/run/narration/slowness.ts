/** Detects a rise in latency since the action. */
import { meanOf, quantile } from '../../kernel/histogram';
import { US_PER_S } from '../../kernel/time';
import type { NarrationContext } from './context';
import { say } from './parts';
import { describeHigherLatency } from './signal-words';
import type { NarrationPart } from './narration';

/** With fewer responses than this, the median is mostly noise. */
export const MIN_RESPONSES = 30;

/** Describes a clear rise in median or p90 latency; null when there is none, or too few responses to tell. */
export function describeSlowdown(context: NarrationContext): NarrationPart[] | null {
  if (context.sinceUs < US_PER_S) return null;
  const baseline = context.latencies(context.baselineFromUs, context.atUs);
  // With little traffic, a longer window is needed to get enough responses.
  const now = [2, 4]
    .map((sec) => Math.max(context.action.healedUs ?? context.atUs, context.nowUs - sec * US_PER_S))
    .map((fromUs) => context.latencies(fromUs, context.nowUs))
    .find(({ count }) => count >= MIN_RESPONSES);
  if (!now || baseline.count < MIN_RESPONSES) return null;
  // One window of the charts has too few requests to decide this, so the charts only supply the quoted numbers.
  for (const [share, factor] of [
    [0.5, 1.5],
    [0.9, 2],
  ] as const) {
    const [before, after] = [quantile(baseline, share), quantile(now, share)];
    if (after < factor * before || after < before + 20) continue;
    // A median can jump between cache hits and misses at random. That must not look like a lasting impact.
    if (context.action.healedUs !== null && after <= quantile(baseline, 0.99)) continue;
    // Where fast and slow responses are mixed, the median can jump between them while the mean stays.
    if (share === 0.5 && meanOf(now) < 1.25 * meanOf(baseline)) continue;
    return describeHigherLatency(context) ?? say`some requests are slower than before`;
  }
  return null;
}
