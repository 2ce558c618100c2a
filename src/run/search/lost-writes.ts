/** A fault schedule for clients that send in bursts to nodes with a store. */
import { US_PER_MS } from '../../kernel/shared/time';
import type { Move, MoveGenerator } from './move-generator';

/** Long enough to lose a message that is in flight. */
const CUT_MS = 100;

/**
 * Loses a call to the store, mostly a write, at the start of a burst, while the other nodes keep working. The call then
 * times out within that burst. A limiter that allows the request anyway exceeds its rate only if the others have used
 * up all tokens of that time, which a fault at a random moment hardly ever shows.
 */
export function lostWrites(random: MoveGenerator): Move[] {
  const { burstsAtUs = [], fromUs } = random.aim;
  const restMs = Math.max(0, random.pick(burstsAtUs) - fromUs) / US_PER_MS;
  const cue = random.pick(['message', 'message', 'reply'] as const);
  return [restMs, 0]
    .slice(0, 1 + random.below(2))
    .map((ms) => random.move('partition', `$0 | ${random.store}`, CUT_MS, { restMs: ms, cue }));
}
