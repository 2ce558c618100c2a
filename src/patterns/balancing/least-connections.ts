import type { Candidate, Random } from './candidate';
import type { Roster } from './roster';

/** The server with the fewest requests in flight that the balancer knows of: join the shortest queue. */
export type LeastConnections = {
  strategy: 'leastConnections';
};

/**
 * The server with the least load. Among equal servers one is drawn at random, so that idle servers get equal shares
 * in any order of the list.
 */
export function pickLeastConnections(
  roster: Roster,
  candidates: readonly Candidate[],
  random: Random,
): number {
  const { places, count } = roster;
  let best = -1;
  let least = Infinity;
  let equals = 0;
  for (let index = 0; index < count; index++) {
    const { load } = candidates[places[index]];
    if (load < least) {
      best = places[index];
      least = load;
      equals = 1;
    } else if (load === least && random() * ++equals < 1) best = places[index];
  }
  return best;
}
