import { expect, it } from 'vitest';
import { fitRequest } from '../../state/actions/sending';
import { listKeys, parseKey } from './keys';

const RANGE = { first: 0, count: 50 };
const NAMES = ['shoes', 'hats', 'bags', 'socks', 'belts', 'coats', 'skis', 'gloves'];

it('lists a key that is not cached, and keeps it once it is', () => {
  expect(listKeys(RANGE, new Set([0, 1]))).toEqual([0, 1, 2, 3, 4, 5, 49]);
  expect(listKeys(RANGE, new Set([0, 1, 49]), 49)).toEqual([0, 1, 2, 3, 4, 5, 49, 48]);
  expect(listKeys({ first: 3, count: 2 }, null, 9)).toEqual([3, 4]);
});

it('reads the name or the number of a key', () => {
  expect([' Skis ', '49', 'key 7'].map((text) => parseKey(text, RANGE, NAMES))).toEqual([6, 49, 7]);
});

it.each(['50', '-1', '1.5', 'boats'])('says that there is no key %s', (text) => {
  expect(parseKey(text, RANGE, NAMES)).toBe(
    `There is no key “${text}”: choose one above, or type a number from 0 to 49.`,
  );
});

it('keeps of the last choice only what the client still offers', () => {
  const last = { operation: 'write', key: 20, server: 's2' };
  expect(fitRequest(last, { operations: ['read', 'write'], keys: RANGE, servers: ['s2'] })).toEqual(last);
  expect(fitRequest(last, { operations: ['read'], keys: { first: 1, count: 5 }, servers: [] })).toEqual({
    operation: 'read',
    key: 1,
  });
});
