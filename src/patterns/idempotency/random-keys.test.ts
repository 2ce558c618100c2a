// @quick
/** Source of 14.3: computed; the birthday problem. */
import { describe, expect, it } from 'vitest';
import { createStreams, nextUniform, streamOffset } from '../../kernel/random/random';
import { collisionProbability, drawKey, expectedPairs, keysForProbability } from './index';

/** A stream of random numbers, from which a client makes its keys. */
function stream(seed: number): () => number {
  const streams = createStreams();
  const offset = streamOffset(streams, seed, 'clients/keys');
  return () => nextUniform(streams.words, offset);
}

describe('random keys', () => {
  it.each([1, 4, 12, 32, 33, 64, 122, 128])('[IK9] have %i bits, all in use', (bits) => {
    const uniform = stream(1);
    const keys = Array.from({ length: 400 }, () => BigInt(`0x${drawKey(bits, uniform)}`));
    const used = keys.reduce((all, key) => all | key, 0n);
    expect(used).toBe(2n ** BigInt(bits) - 1n);
  });
});

describe('GT 14.3', () => {
  /** Rounds a value to the number of digits in the table. */
  const says = (value: number, digits: number): number => Number(value.toPrecision(digits));

  it.each([
    [122, 0.5, 2.71e18, 3],
    [122, 1e-9, 1.03e14, 3],
    [64, 0.5, 5.06e9, 3],
    [64, 1e-6, 6.07e6, 3],
    [32, 0.5, 77_163, 5],
  ])('%i bits collide with chance %d after %d keys', (bits, probability, keys, digits) => {
    expect(says(keysForProbability(bits, probability), digits)).toBe(keys);
  });

  it.each([
    [10_000, 0.01164, 0.01157],
    [100_000, 1.164, 0.6878],
  ])('%i keys of 32 bits: %d equal pairs, and one at all with chance %d', (keys, pairs, probability) => {
    expect(says(expectedPairs(32, keys), 4)).toBe(pairs);
    expect(says(collisionProbability(32, keys), 4)).toBe(probability);
  });

  function equalPairs(keys: Uint32Array): number {
    const sorted = keys.slice().sort();
    let pairs = 0;
    for (let i = 1; i < sorted.length; i++) if (sorted[i] === sorted[i - 1]) pairs++;
    return pairs;
  }

  it(
    'keys of 32 bits as clients draw them: equal pairs within 4 standard errors',
    { timeout: 60_000 },
    () => {
      const [batch, batches] = [100_000, 10];
      const uniform = stream(7);
      const drawn = Uint32Array.from({ length: batch * batches }, () => parseInt(drawKey(32, uniform), 16));
      // The number of pairs is nearly Poisson distributed, so its variance equals its mean.
      const perBatch = Array.from({ length: batches }, (_, i) =>
        equalPairs(drawn.subarray(i * batch, (i + 1) * batch)),
      );
      const mean = perBatch.reduce((sum, pairs) => sum + pairs) / batches;
      expect(Math.abs(mean - 1.164)).toBeLessThan(4 * Math.sqrt(1.164 / batches));
      // All batches together distinguish 32 bits from 31, which would give twice as many pairs.
      const expected = expectedPairs(32, drawn.length);
      expect(Math.abs(equalPairs(drawn) - expected)).toBeLessThan(4 * Math.sqrt(expected));
    },
  );
});
