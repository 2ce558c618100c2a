import { describe, expect, it } from 'vitest';
import { answeredPerSec, askedPerSec, columnsOf } from './columns';

/** Ten columns of half a second from 5 s on: four requests each, of which two of the sixth were lost, and the last wait. */
const columns = {
  fromUs: 5_000_000,
  columnUs: 500_000,
  asked: [4, 4, 4, 4, 4, 4, 4, 4, 4, 2],
  answered: [4, 4, 4, 4, 4, 2, 4, 4, 1, 0],
  givenUp: [0, 0, 0, 0, 0, 2, 0, 0, 0, 0],
};

describe('columns of requests', () => {
  it('tell what is undecided', () => {
    expect(columnsOf(columns).map(({ undecided }) => undecided)).toEqual([0, 0, 0, 0, 0, 0, 0, 0, 3, 2]);
  });

  it('give rates over two seconds, without what is still undecided', () => {
    expect(askedPerSec(columns)).toBe(8);
    expect(answeredPerSec(columns, 7_500_000)).toBe(8);
    expect(answeredPerSec(columns, 8_000_000)).toBe(7);
    expect(answeredPerSec(columns, 10_000_000)).toBe(7);
    expect(answeredPerSec(columns, 5_000_000)).toBeNull();
  });

  it('show a standstill as one', () => {
    const none = { ...columns, asked: Array<number>(10).fill(4), answered: Array<number>(10).fill(0) };
    expect(answeredPerSec(none, 10_000_000)).toBe(0);
  });
});
