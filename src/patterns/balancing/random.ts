import type { Candidate, Random } from './candidate';
import type { Roster } from './roster';

/** Any server, all with the same probability. */
export type RandomChoice = {
  strategy: 'random';
};

/** Draws one server. */
export function pickRandom(roster: Roster, random: Random): number {
  return roster.places[Math.floor(random() * roster.count)];
}

/** The less loaded of two random servers: Mitzenmacher, *The power of two choices in randomized load balancing*. */
export type PowerOfTwo = {
  strategy: 'powerOfTwo';
  /** A deliberate mistake: both draws may select the same server, so there is no choice. */
  withReplacement: boolean;
};

/** Draws two servers. The one with less load gets the request; the first one when loads are equal. */
export function pickOfTwo(
  memory: PowerOfTwo,
  roster: Roster,
  candidates: readonly Candidate[],
  random: Random,
): number {
  const { places, count } = roster;
  const firstIndex = Math.floor(random() * count);
  let secondIndex: number;
  if (memory.withReplacement || count === 1) secondIndex = Math.floor(random() * count);
  else {
    // Draws from one server fewer. Indices from the first server on move up by one, so the draw is uniform over all
    // others.
    secondIndex = Math.floor(random() * (count - 1));
    if (secondIndex >= firstIndex) secondIndex++;
  }
  const first = places[firstIndex];
  const second = places[secondIndex];
  return candidates[second].load < candidates[first].load ? second : first;
}
