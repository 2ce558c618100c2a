/** Random keys, and the probability that two of them are equal. */
import { exp, ln, pow } from '../../kernel/shared/maths';

const WORD_BITS = 32;

/** [IK9] A key with this many random bits, in hexadecimal. @param uniform random numbers on [0, 1) */
export function drawKey(bits: number, uniform: () => number): string {
  let key = '';
  for (let left = bits; left > 0; left -= WORD_BITS) {
    const taken = Math.min(left, WORD_BITS);
    const word = Math.floor(uniform() * pow(2, taken));
    key = word.toString(16).padStart(Math.ceil(taken / 4), '0') + key;
  }
  return key;
}

/** [IK10] The expected number of pairs of equal keys. */
export function expectedPairs(bits: number, keys: number): number {
  return (keys * (keys - 1)) / 2 / pow(2, bits);
}

/** [IK10] The probability that at least two keys are equal. */
export function collisionProbability(bits: number, keys: number): number {
  const pairs = expectedPairs(bits, keys);
  // For a small x, 1 − e^−x would lose all digits.
  return pairs < 1e-6 ? pairs : 1 - exp(-pairs);
}

/** [IK10] The number of keys for which two are equal with a given probability. */
export function keysForProbability(bits: number, probability: number): number {
  const pairs = probability < 1e-6 ? probability : -ln(1 - probability);
  return Math.sqrt(2 * pow(2, bits) * pairs);
}
