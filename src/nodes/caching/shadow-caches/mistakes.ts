/** Deliberate errors that real caches have had. Each error is in one of the shadow caches. */
import { resize, type ArcOrder, type CacheKey, type Race, type Runner } from '../../../patterns/cache/index';

export type Mistake = 'nothing' | 'capacity' | 'ghosts' | 'counting';

function runnerOf({ runners }: Race, policy: Runner['policy']): Runner {
  const found = runners.find((runner) => runner.policy === policy);
  if (!found) throw new Error(`No ${policy} takes part.`);
  return found;
}

/** Lets the race read a key, with a deliberate error. @param read does the correct read */
export function readWrongly(
  race: Race,
  mistake: Mistake,
  { key, capacity }: { key: CacheKey; capacity: number },
  random: () => number,
  read: () => void,
): void {
  const lru = runnerOf(race, 'lru');
  const arc = runnerOf(race, 'arc');
  const places = mistake === 'capacity' ? capacity + 1 : capacity;
  if (lru.cache.capacity !== places) resize(lru.cache, places, random);
  const isGhost = (arc.cache.order as ArcOrder).ghosts.placeOf.has(key);
  const hitsBefore = lru.hits;
  read();
  if (mistake === 'ghosts' && isGhost) {
    arc.hits++;
    arc.recent |= 1;
  }
  if (mistake === 'counting') lru.hits += lru.hits - hitsBefore;
}
