/** Answers that come later than before the action. */
import { meanOf, quantile } from '../../kernel/histogram';
import { US_PER_S } from '../../kernel/time';
import type { Look } from './look';
import { say } from './parts';
import { higherLatencyWords } from './signal-words';
import type { NarrationPart } from './narration';

/** Fewer answers give a median by chance. */
export const FEWEST_ANSWERS = 30;

/** Answers that take much longer than usual, all or the slowest of them; null when there are too few to say so. */
export function slowness(look: Look): NarrationPart[] | null {
  if (look.sinceUs < US_PER_S) return null;
  const usual = look.responseTimes(look.usualFromUs, look.atUs);
  // Where few are asked, it takes longer until there are enough answers.
  const now = [2, 4]
    .map((sec) => Math.max(look.action.healedUs ?? look.atUs, look.nowUs - sec * US_PER_S))
    .map((fromUs) => look.responseTimes(fromUs, look.nowUs))
    .find(({ count }) => count >= FEWEST_ANSWERS);
  if (!now || usual.count < FEWEST_ANSWERS) return null;
  // One window of the charts has too few requests to decide this, so it only gives the numbers.
  for (const [share, times] of [
    [0.5, 1.5],
    [0.9, 2],
  ] as const) {
    const [before, after] = [quantile(usual, share), quantile(now, share)];
    if (after < times * before || after < before + 20) continue;
    // Between hits and misses of a cache a median jumps by chance. That must not look like lasting harm.
    if (look.action.healedUs !== null && after <= quantile(usual, 0.99)) continue;
    // Where fast and slow answers are mixed, the median jumps between them while the mean stays.
    if (share === 0.5 && meanOf(now) < 1.25 * meanOf(usual)) continue;
    return higherLatencyWords(look) ?? say`some requests are slower than before`;
  }
  return null;
}
