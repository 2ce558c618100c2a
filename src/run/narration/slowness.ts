/** Detects a rise in latency since the action. */
import { meanOf, quantile } from '../../kernel/histogram';
import { US_PER_S } from '../../kernel/time';
import type { Look } from './look';
import { say } from './parts';
import { higherLatencyWords } from './signal-words';
import type { NarrationPart } from './narration';

/** With fewer responses than this, the median is mostly noise. */
export const FEWEST_ANSWERS = 30;

/** Describes a clear rise in median or p90 latency; null when there is none, or too few responses to tell. */
export function slowness(look: Look): NarrationPart[] | null {
  if (look.sinceUs < US_PER_S) return null;
  const usual = look.responseTimes(look.usualFromUs, look.atUs);
  // With little traffic, a longer window is needed to get enough responses.
  const now = [2, 4]
    .map((sec) => Math.max(look.action.healedUs ?? look.atUs, look.nowUs - sec * US_PER_S))
    .map((fromUs) => look.responseTimes(fromUs, look.nowUs))
    .find(({ count }) => count >= FEWEST_ANSWERS);
  if (!now || usual.count < FEWEST_ANSWERS) return null;
  // One window of the charts has too few requests to decide this, so the charts only supply the quoted numbers.
  for (const [share, times] of [
    [0.5, 1.5],
    [0.9, 2],
  ] as const) {
    const [before, after] = [quantile(usual, share), quantile(now, share)];
    if (after < times * before || after < before + 20) continue;
    // A median can jump between cache hits and misses at random. That must not look like a lasting impact.
    if (look.action.healedUs !== null && after <= quantile(usual, 0.99)) continue;
    // Where fast and slow responses are mixed, the median can jump between them while the mean stays.
    if (share === 0.5 && meanOf(now) < 1.25 * meanOf(usual)) continue;
    return higherLatencyWords(look) ?? say`some requests are slower than before`;
  }
  return null;
}
