/** The names and rules of the eviction policies. */
import type { CacheKey, EvictionPolicy } from '../../../patterns/cache/index';

type EvictionOption = {
  value: EvictionPolicy;
  title: string;
  /** The entry that the policy evicts. */
  help: string;
};

export const evictionOptions = [
  { value: 'lru', title: 'LRU', help: 'the least recently used entry' },
  {
    value: 'sampledLru',
    title: 'Sampled LRU',
    help: 'of five random entries, the least recently used',
  },
  { value: 'lfu', title: 'LFU', help: 'the least frequently used entry, counted since it was stored' },
  {
    value: 'allTimeLfu',
    title: 'All-time LFU',
    help: 'the entry used least often in total, also before earlier evictions',
  },
  { value: 'fifo', title: 'FIFO', help: 'the entry stored first' },
  { value: 'random', title: 'Random', help: 'any' },
  {
    value: 'clock',
    title: 'CLOCK',
    help: 'the first entry in a sweep that was not used since the last sweep',
  },
  { value: 'sieve', title: 'SIEVE', help: 'like CLOCK, but used entries keep their place in the queue' },
  {
    value: 'arc',
    title: 'ARC',
    help: 'an entry read once or one read repeatedly; ARC learns which is better',
  },
  {
    value: 'tinyLfu',
    title: 'W-TinyLFU',
    help: 'the new entry, unless it was used more often lately than the entry it would replace',
  },
  { value: 'ttl', title: 'TTL', help: 'the entry that expires first' },
] as const satisfies readonly EvictionOption[];

const VICTIMS: Readonly<Record<EvictionPolicy, string>> = {
  lru: 'the least recently used',
  sampledLru: 'the least recently used of a sample',
  lfu: 'the least frequently used',
  allTimeLfu: 'the least used of all time',
  fifo: 'the oldest entry',
  random: 'chosen at random',
  clock: 'unused since the last sweep',
  sieve: 'unused since the last sweep',
  arc: 'chosen by ARC',
  tinyLfu: 'chosen by W-TinyLFU',
  ttl: 'the first to expire',
};

/** A sentence to append; empty without a victim. A private cache has the client before its keys. */
export function describeEviction(policy: EvictionPolicy, victim: CacheKey | null): string {
  return victim === null
    ? ''
    : ` To make room it evicts key ${String(victim).replace(/.*\//, '')}, ${VICTIMS[policy]}.`;
}
