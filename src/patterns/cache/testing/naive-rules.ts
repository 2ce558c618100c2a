/** The eviction rules in their simplest form: lists of keys that are searched completely. */
import type { EvictionPolicy } from '../rules';

/** All data that any rule may need. It is plain data, so that it can be copied. */
export type Known = {
  capacity: number;
  ticks: number;
  /** Entries in the order in which they were stored, or returned to the queue. */
  entries: Entry[];
  /** Uses of all time, by key. */
  everUsed: Map<number, number>;
  /** SIEVE: the key that is checked next. */
  hand: number | null;
  /** ARC: keys read once, keys read again, the ghosts of both lists, and the wanted size of the first list. */
  once: number[];
  again: number[];
  onceLeft: number[];
  againLeft: number[];
  target: number;
  /** W-TinyLFU: the three lists, the recent uses, and the number of uses since the last halving. */
  window: number[];
  trial: number[];
  safe: number[];
  lately: Map<number, number>;
  counted: number;
};

type Entry = {
  key: number;
  arrivedAt: number;
  usedAt: number;
  renewedAt: number;
  uses: number;
  visited: boolean;
};

export function knowNothing(capacity: number): Known {
  const lists = { once: [], again: [], onceLeft: [], againLeft: [], window: [], trial: [], safe: [] };
  const counts = { everUsed: new Map<number, number>(), lately: new Map<number, number>(), counted: 0 };
  return { capacity, ticks: 0, entries: [], hand: null, target: 0, ...lists, ...counts };
}

function without(keys: readonly number[], key: number): number[] {
  return keys.filter((one) => one !== key);
}

function countLately(known: Known, key: number): void {
  known.lately.set(key, Math.min(15, (known.lately.get(key) ?? 0) + 1));
  if (++known.counted < 10 * known.capacity) return;
  for (const [one, uses] of known.lately) known.lately.set(one, Math.floor(uses / 2));
  known.counted = Math.floor(known.counted / 2);
}

const windowSize = ({ capacity }: Known): number => Math.max(1, Math.floor(capacity / 100));
const safeSize = (known: Known): number => Math.floor((known.capacity - windowSize(known)) * 0.8);

export function enter(known: Known, key: number): void {
  const tick = known.ticks++;
  known.everUsed.set(key, (known.everUsed.get(key) ?? 0) + 1);
  known.entries.push({ key, arrivedAt: tick, usedAt: tick, renewedAt: tick, uses: 1, visited: false });
  const ghost = known.onceLeft.includes(key) || known.againLeft.includes(key);
  known.onceLeft = without(known.onceLeft, key);
  known.againLeft = without(known.againLeft, key);
  known[ghost ? 'again' : 'once'].push(key);
  countLately(known, key);
  known.window.push(key);
  if (known.window.length > windowSize(known)) known.trial.push(...known.window.splice(0, 1));
}

export function use(known: Known, key: number, renewed: boolean): void {
  const entry = known.entries.find((one) => one.key === key);
  if (!entry) throw new Error(`${key} is not there.`);
  entry.usedAt = known.ticks++;
  if (renewed) entry.renewedAt = entry.usedAt;
  entry.uses++;
  entry.visited = true;
  known.everUsed.set(key, (known.everUsed.get(key) ?? 0) + 1);
  known.once = without(known.once, key);
  known.again = [...without(known.again, key), key];
  countLately(known, key);
  const list = known.window.includes(key) ? 'window' : 'safe';
  known.trial = without(known.trial, key);
  known[list] = [...without(known[list], key), key];
  if (known.safe.length > safeSize(known)) known.trial.push(...known.safe.splice(0, 1));
}

export function leave(known: Known, key: number): void {
  if (known.hand === key) {
    const place = known.entries.findIndex((one) => one.key === key);
    known.hand = known.entries.at(place + 1)?.key ?? null;
  }
  known.entries = known.entries.filter((one) => one.key !== key);
  for (const list of ['once', 'again', 'window', 'trial', 'safe'] as const) {
    known[list] = without(known[list], key);
  }
}

export function changeCapacity(known: Known, capacity: number): void {
  known.capacity = capacity;
  known.target = Math.min(known.target, capacity);
  while (known.onceLeft.length > capacity) known.onceLeft.shift();
  while (known.onceLeft.length + known.againLeft.length > capacity) known.againLeft.shift();
  const held = new Set(known.entries.map(({ key }) => key));
  known.lately = new Map([...known.lately].filter(([key]) => held.has(key)));
  known.counted = 0;
}

/** The first entry by a score. */
function firstBy(score: (entry: Entry, known: Known) => number) {
  return (known: Known): number => {
    const scores = known.entries.map((entry) => score(entry, known));
    return known.entries[scores.indexOf(Math.min(...scores))].key;
  };
}

/** The time of the last use counts much less than one use. */
const TIE = 1e-6;

/** The victim of each rule. `comer` is the key that needs room, or null when there is none. */
export const VICTIMS: Readonly<
  Record<Exclude<EvictionPolicy, 'random' | 'sampledLru'>, (known: Known, comer: number | null) => number>
> = {
  lru: firstBy(({ usedAt }) => usedAt),
  fifo: firstBy(({ arrivedAt }) => arrivedAt),
  ttl: firstBy(({ renewedAt }) => renewedAt),
  lfu: firstBy(({ uses, usedAt }) => uses + usedAt * TIE),
  allTimeLfu: firstBy(({ key, usedAt }, { everUsed }) => (everUsed.get(key) ?? 0) + usedAt * TIE),

  clock(known) {
    const { entries } = known;
    while (entries[0].visited) {
      entries[0].visited = false;
      entries.push(...entries.splice(0, 1));
    }
    return entries[0].key;
  },

  sieve(known) {
    const { entries } = known;
    let place = Math.max(
      0,
      entries.findIndex(({ key }) => key === known.hand),
    );
    while (entries[place].visited) {
      entries[place].visited = false;
      place = (place + 1) % entries.length;
    }
    known.hand = entries[place].key;
    return entries[place].key;
  },

  arc(known, comer) {
    const { once, again, onceLeft, againLeft, capacity } = known;
    const back = comer !== null && againLeft.includes(comer);
    const ratio = (a: readonly number[], b: readonly number[]): number =>
      Math.max(1, Math.floor(a.length / b.length));
    if (back) known.target = Math.max(0, known.target - ratio(onceLeft, againLeft));
    else if (comer !== null && onceLeft.includes(comer)) {
      known.target = Math.min(capacity, known.target + ratio(againLeft, onceLeft));
    } else if (comer !== null) {
      if (once.length >= capacity) return once[0];
      if (once.length + onceLeft.length >= capacity)
        onceLeft.splice(0, once.length + onceLeft.length - capacity + 1);
      else if (onceLeft.length + againLeft.length >= capacity) againLeft.shift();
    }
    const tooLong = once.length > known.target || (back && once.length === known.target);
    const fromOnce = again.length === 0 || (once.length > 0 && tooLong);
    const [victim] = fromOnce ? once : again;
    if (comer !== null) (fromOnce ? onceLeft : againLeft).push(victim);
    return victim;
  },

  tinyLfu(known) {
    const { window, trial, safe, lately } = known;
    const [weakest] = [...trial, ...safe];
    if (trial.length + safe.length === 0) return window[0];
    if (window.length < windowSize(known)) return weakest;
    const usesOf = (key: number): number => lately.get(key) ?? 0;
    return usesOf(window[0]) > usesOf(weakest) ? weakest : window[0];
  },
};
