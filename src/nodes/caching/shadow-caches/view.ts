/** The picture of a race between eviction policies. */
import {
  readsUntil,
  type CacheKey,
  type OptimumOrder,
  type Race,
  type Runner,
} from '../../../patterns/cache/index';
import { evictionOptions } from '../cache/eviction-options';
import type { RacePicture, RaceRow, RaceSlot, RaceWords } from '../view';

/** The nouns of a race on reads. */
const READING: RaceWords = { item: 'Read', of: 'key', good: ['hit', 'hits'], bad: ['miss', 'misses'] };

/** The view does not draw the places of larger caches. */
const SLOTS_DRAWN = 24;

export const OPTIMUM = {
  value: 'optimum',
  title: 'Optimum',
  help: 'the entry whose next read is furthest away; only possible when future reads are known',
} as const;

/** All eviction policies in the race, with their rules in words. */
export const RUNNERS = [...evictionOptions, OPTIMUM] as const;

/** The data that a picture needs besides the race. */
interface Surroundings {
  latest: readonly string[];
  /** The key read last. */
  newest: CacheKey;
  capacity: number;
  /** The eviction policy of the real cache, or ''. */
  used: string;
  /** The gauge of the hit ratio of a policy, or ''. */
  metricOf: (policy: string) => string;
  /** The key of a number in words. */
  nameOf: (key: CacheKey) => string;
}

export function drawRace(race: Race, around: Surroundings): RacePicture {
  return {
    words: READING,
    count: race.reads,
    latest: around.latest,
    places: around.capacity,
    rows: race.runners.map((runner) => rowOf(race, runner, around)),
  };
}

function rowOf(race: Race, runner: Runner, around: Surroundings): RaceRow {
  const { reads } = race;
  const { policy, cache, hits, recent, victim, newcomer, evictedAt } = runner;
  const { newest, used, metricOf, nameOf } = around;
  const { title = policy, help = '' } = RUNNERS.find(({ value }) => value === policy) ?? {};
  const places = cache.capacity <= SLOTS_DRAWN ? placesOf(runner) : null;
  const placeOf = (key: CacheKey): number => places?.indexOf(cache.slotOf.get(key) ?? -1) ?? -1;
  return {
    id: policy,
    title,
    help,
    role: policy === 'optimum' ? 'bound' : policy === used ? 'used' : '',
    good: hits,
    metric: metricOf(policy),
    recent,
    slots: places?.map((slot) => (slot === FREE ? null : slotAt(runner, slot, reads, nameOf))),
    at: placeOf(newest),
    out: evictedAt === 0 ? null : { text: nameOf(victim), slot: placeOf(newcomer), ago: reads - evictedAt },
  };
}

const FREE = 0;

/**
 * The slots of a cache in the order of the picture. After a change to a smaller capacity, slots beyond it can be in use.
 * Then the picture leaves out the free slots.
 */
function placesOf({ cache }: Runner): number[] {
  const { keys, slotOf, capacity } = cache;
  const slots = keys.map((key, slot) => (slotOf.get(key) === slot ? slot : FREE)).slice(1);
  const held = slots.length > capacity ? slots.filter((slot) => slot !== FREE) : slots;
  return [...held, ...Array.from({ length: Math.max(0, capacity - held.length) }, () => FREE)];
}

function slotAt(
  { policy, cache }: Runner,
  slot: number,
  reads: number,
  nameOf: Surroundings['nameOf'],
): RaceSlot {
  const text = nameOf(cache.keys[slot]);
  if (policy !== 'optimum') return { text, note: '' };
  const wait = readsUntil(cache.order as OptimumOrder, slot, reads);
  return { text, note: wait === Infinity ? 'not read again' : `read again in ${wait}` };
}
