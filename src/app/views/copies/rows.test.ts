import { describe, expect, it } from 'vitest';
import { rowsOf } from './rows';

const replicas = [
  ['a', 'b', 'c'],
  ['b', 'c', 'd'],
];
const PICTURE = { keys: 2, replicas, read: 2, write: 2, isSloppy: false };

describe('the table of copies', () => {
  it.each([
    [{}, ['a'], ['none to spare', '1 to spare']],
    [{}, ['a', 'b'], ['too few copies', 'none to spare']],
    [{ isSloppy: true }, ['a', 'b'], ['needs stand-ins', 'none to spare']],
    [{ read: 1, write: 3 }, ['a'], ['writes fail', 'none to spare']],
    [{ read: 3, write: 1 }, ['d'], ['none to spare', 'reads fail']],
  ])('says what is left with %j and without %j', (change, out, words) => {
    expect(rowsOf({ ...PICTURE, ...change }, out).map(({ says }) => says)).toEqual(words);
  });

  it('joins many keys that have the same replicas', () => {
    const many = Array.from({ length: 7 }, (_, key) => replicas[key % 2]);
    expect(rowsOf({ ...PICTURE, replicas: many }, []).map(({ keys }) => keys)).toEqual([
      [0, 2, 4, 6],
      [1, 3, 5],
    ]);
  });
});
