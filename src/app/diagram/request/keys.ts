/** The keys that the chooser lists, and those that the user types. */
import type { RequestChoices } from '../../../kernel/shared/sent-request';
import { readWhole } from '../../../scenario/text/number';
import { hasKey } from '../../state/actions/sending';

export type KeyRange = NonNullable<RequestChoices['keys']>;

/** The caches are asked about the keys below this. A large warm cache has no entries for the others yet. */
export const CHECKED_KEYS = 1_000;
/** Diagrams draw the first keys, which are the most popular. */
const LISTED_KEYS = 6;

export function keyName(key: number, names: readonly string[]): string {
  return names[key] ?? `key ${key}`;
}

/**
 * The first keys, the one that was sent last, and one that no cache holds. That one is the
 * least popular, so that no other request is likely to load it first.
 * @param cached null in a system without caches
 */
export function listKeys(range: KeyRange, cached: ReadonlySet<number> | null, last?: number): number[] {
  const all = Array.from({ length: Math.min(range.count, CHECKED_KEYS) }, (_, i) => range.first + i);
  const miss = cached ? all.findLast((key) => key < CHECKED_KEYS && !cached.has(key)) : undefined;
  return [...new Set([...all.slice(0, LISTED_KEYS), last, miss])].flatMap((key) =>
    key !== undefined && hasKey(range, key) ? key : [],
  );
}

/** Reads the name or the number of a key. @returns the key, or the problem in a sentence */
export function parseKey(text: string, range: KeyRange, names: readonly string[]): number | string {
  const word = text.trim().toLowerCase();
  const named = names.findIndex((name) => name.toLowerCase() === word);
  const key = named >= 0 ? named : readWhole(text.trim().replace(/^key/i, ''));
  if (hasKey(range, key)) return key;
  return `There is no key “${text.trim()}”: choose one above, or type a number from ${range.first} to ${range.first + range.count - 1}.`;
}
