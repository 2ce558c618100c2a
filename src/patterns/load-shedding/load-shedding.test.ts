// @quick
import { describe, expect, it } from 'vitest';
import { displacedBy, nextServed } from './index';

describe('who is served next', () => {
  it.each([
    [[], false, -1],
    [[0, 1, 0], false, 1],
    [[2, 0, 2], false, 0],
    [[2, 0, 2], true, 2],
    [[0, 0], true, 1],
  ])('[LS3] of %j, newest first %j: %i', (ranks, newestFirst, next) => {
    expect(nextServed(ranks, newestFirst)).toBe(next);
  });
});

describe('who makes way for a newcomer', () => {
  it.each([
    // The request that is served last. Among those of the lowest priority it is the newest, or the oldest when the
    // newest is served first.
    [2, [0, 1, 0, 2], false, 2],
    [2, [0, 1, 0, 2], true, 0],
    [1, [1, 2, 1], false, -1],
    [0, [0], false, -1],
    [2, [], false, -1],
  ])('[LS2] of rank %i before %j, newest first %j: %i', (newcomer, ranks, newestFirst, displaced) => {
    expect(displacedBy(newcomer, ranks, newestFirst)).toBe(displaced);
  });

  it('[LS4] nobody is refused while someone of lower rank waits, whoever comes', () => {
    for (const newestFirst of [false, true]) {
      let waiting: number[] = [];
      for (let n = 0; n < 500; n++) {
        const newcomer = (n * 7 + Math.floor(n / 5)) % 3;
        const at = waiting.length < 5 ? -1 : displacedBy(newcomer, waiting, newestFirst);
        const refused = waiting.length < 5 ? null : at < 0 ? newcomer : waiting[at];
        if (at >= 0) waiting = waiting.filter((_, place) => place !== at);
        if (refused === null || at >= 0) waiting.push(newcomer);
        if (refused !== null) expect(Math.min(...waiting)).toBeGreaterThanOrEqual(refused);
        if (n % 3 === 0) {
          const next = nextServed(waiting, newestFirst);
          expect(waiting[next]).toBe(Math.max(...waiting));
          waiting = waiting.filter((_, place) => place !== next);
        }
      }
    }
  });
});
