/** Hashes message bodies, or any other plain data, into the trace hash. */
import { hashNumber, hashWord, murmur3, type TraceHash } from '../shared/hash';
import type { Plain } from '../plain';

/** Seed for hashing strings, so that the hash of an empty string is not 0. */
const STRING_SEED = 0x5f3759df;
/** The 32-bit words that stand for values other than numbers and strings. A list's length is added to its word. */
const TRUE = 0x3c6ef372;
const FALSE = 0x1b873593;
const NULLISH = 0x27d4eb2f;
const LIST = 0x4cf5ad43;

/** Mixes plain data into a trace hash: every value, in the order of its fields. */
export function hashPlain(hash: TraceHash, value: Plain): void {
  if (typeof value === 'number') hashNumber(hash, value);
  else if (typeof value === 'string') hashWord(hash, hashString(value));
  else if (typeof value === 'boolean') hashWord(hash, value ? TRUE : FALSE);
  else if (value === null || value === undefined) hashWord(hash, NULLISH);
  else if (Array.isArray(value)) {
    hashWord(hash, LIST + value.length);
    for (const item of value as readonly Plain[]) hashPlain(hash, item);
  } else if (value instanceof Map) {
    hashWord(hash, LIST + value.size);
    for (const [key, item] of value as ReadonlyMap<Plain, Plain>) {
      hashPlain(hash, key);
      hashPlain(hash, item);
    }
  } else if (value instanceof Set) hashPlain(hash, Array.from(value as ReadonlySet<Plain>));
  else if (ArrayBuffer.isView(value)) hashPlain(hash, Array.from(value as Int32Array));
  else hashFields(hash, value as Readonly<Record<string, Plain>>);
}

/**
 * Fast path for a typical message body, whose fields are mostly small integers, short strings, booleans and empty
 * lists. The result equals that of `hashWord`, but the two halves of the hash stay in registers.
 */
function hashFields(hash: TraceHash, record: Readonly<Record<string, Plain>>): void {
  let high = hash[0];
  let low = hash[1];
  for (const field in record) {
    const item = record[field];
    let word: number;
    if (typeof item === 'number' && (item | 0) === item) word = item | 0;
    else if (typeof item === 'string') word = hashString(item);
    else if (item === true) word = TRUE;
    else if (item === false) word = FALSE;
    else if (Array.isArray(item) && item.length === 0) word = LIST;
    else {
      hash[0] = high;
      hash[1] = low;
      hashPlain(hash, item);
      high = hash[0];
      low = hash[1];
      continue;
    }
    high ^= word;
    low = (low + word) | 0;
    high = Math.imul((high << 13) | (high >>> 19), 0x9e3779b1);
    low = Math.imul(((low << 17) | (low >>> 15)) ^ 0x7f4a7c15, 0x85ebca77);
  }
  hash[0] = high;
  hash[1] = low;
}

const CACHE_BITS = 10;
const CACHE_SIZE = 1 << CACHE_BITS;
/**
 * A cache of recent strings and their hashes, because bodies repeat the same few node ids. It is not part of the world.
 */
const cachedStrings = new Array<string>(CACHE_SIZE).fill('');
const cachedHashes = new Int32Array(CACHE_SIZE).fill(murmur3('', STRING_SEED));

/** A miss calls the platform's encoder, which is slow in browsers. So ids such as `cp1` and `ap1` must not share a slot. */
function slotOf(text: string): number {
  const { length } = text;
  if (length === 0) return 0;
  const letters =
    (text.charCodeAt(0) << 6) + (text.charCodeAt(length >> 1) << 13) + (text.charCodeAt(length - 1) << 20);
  return Math.imul(length + letters, 0x9e3779b1) >>> (32 - CACHE_BITS);
}

/** The 32-bit hash of a string. */
function hashString(text: string): number {
  const slot = slotOf(text);
  if (cachedStrings[slot] !== text) {
    cachedStrings[slot] = text;
    cachedHashes[slot] = murmur3(text, STRING_SEED);
  }
  return cachedHashes[slot];
}
