/**
 * Every reachable state of the smallest setting: three servers, one slot, and two rivals.
 * Source of P-6: follows from the protocol.
 */
import { describe, expect, it } from 'vitest';
import { explore, type Bounds } from './testing/explore';

const TWO_BALLOTS: Bounds = { ballots: [1, 0, 1], crashes: true };
const THREE_BALLOTS: Bounds = { ballots: [2, 0, 1], crashes: false };

describe('all states', { timeout: 600_000 }, () => {
  it('GT P-6: two ballots with any crashes choose one value at most, and no other is learnt', () => {
    expect(explore(TWO_BALLOTS)).toEqual({ states: 2958, isSafe: true });
  });

  it('GT P-6: so do three ballots @long', () => {
    expect(explore(THREE_BALLOTS)).toEqual({ states: 5335, isSafe: true });
  });

  it.each([
    [{ forgetsVotes: true }, TWO_BALLOTS],
    [{ forgetsPromise: true }, TWO_BALLOTS],
    [{ promiseQuorum: 1 }, TWO_BALLOTS],
    [{ takesAnyValue: true }, THREE_BALLOTS],
  ])('with %o they include an unsafe one @slow', (settings, bounds) => {
    expect(explore({ ...bounds, settings }).isSafe).toBe(false);
  });

  // A server that has missed phase 1 of the higher ballot must be the proposer of the lower one, which has voted already.
  it('a vote that keeps the old promise does no harm among three servers that are all proposers', () => {
    expect(
      explore({ ...TWO_BALLOTS, crashes: false, settings: { voteDoesNotRaisePromise: true } }).isSafe,
    ).toBe(true);
  });
});
