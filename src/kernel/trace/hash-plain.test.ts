// @quick
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createTraceHash, hashWord, murmur3, traceHashHex } from '../shared/hash';
import { hashPlain } from './hash-plain';
import type { Plain } from '../plain';

function hexOf(value: Plain): string {
  const hash = createTraceHash();
  hashPlain(hash, value);
  return traceHashHex(hash);
}

describe('the hash of plain data', () => {
  it('gives known hashes, which links and golden tests hang on', () => {
    const body = { client: 3, key: -1, op: 'read', late: true, parts: [], path: ['a', 0.5], none: null };
    expect(hexOf(body)).toBe('70257df4420044db');
  });

  it('tells apart what differs in one field', () => {
    const values: Plain[] = [0, 1, -1, 0.5, 2 ** 40, NaN, '', '1', 'a', true, false, null, [], [0], [[]]];
    const hashes = values.flatMap((value) => [hexOf(value), hexOf({ value, after: 1 })]);
    expect(new Set(hashes).size).toBe(hashes.length);
  });

  it('is that of its fields in their order, however they are kept', () => {
    expect(hexOf({ a: 1, b: 2 })).not.toBe(hexOf({ a: 2, b: 1 }));
    expect(hexOf(new Set([1, 2]))).toBe(hexOf([1, 2]));
    expect(hexOf(Int32Array.of(1, 2))).toBe(hexOf([1, 2]));
    expect(hexOf(new Map([[1, 'a']]))).not.toBe(hexOf(new Map([[1, 'b']])));
  });

  it('of a text is a word made of all its letters, whatever was hashed before it', async () => {
    const wordAlone = (text: string): string => {
      const hash = createTraceHash();
      hashWord(hash, murmur3(text, 0x5f3759df));
      return traceHashHex(hash);
    };
    // Texts with the same length, start, middle and end share one place in the cache.
    for (const text of ['s-a1', 'sxa1', 's-a1', '', 'aébc', 'aèbc', 'aébc'])
      expect(hexOf(text)).toBe(wordAlone(text));
    await fc.assert(fc.property(fc.string(), (text) => hexOf(text) === wordAlone(text)));
  });
});
