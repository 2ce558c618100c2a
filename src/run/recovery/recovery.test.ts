import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createStreams, nextUniform, streamOffset } from '../../kernel/random/random';
import { growthOf, hasDrained } from './backlogs';
import { AFTER_REPAIR, DURING_FAULT, judgeErrors, judgeRequests, type Series } from './requests';

/** An interval for each character: `x` is a failure, `o` a success, and `.` no request. */
const seriesOf = (text: string): Series => ({
  sent: Array.from(text, (sign) => Number(sign !== '.')),
  harmed: Array.from(text, (sign) => Number(sign === 'x')),
});
const stateOf = (text: string, standard = DURING_FAULT) =>
  judgeRequests(seriesOf(text), 0.005, standard).state;

describe('a class of requests', () => {
  it('does not recover by the passing of time', () => {
    expect(stateOf(`x..x${'.'.repeat(1000)}`, AFTER_REPAIR)).toBe('failing');
    expect(stateOf('.'.repeat(1000))).toBe('unknown');
    expect(stateOf('x..x..o', AFTER_REPAIR)).toBe('recovered');
  });

  it('needs more successes after rarer failures', () => {
    // With a quarter failing, 32 successes in a row have a chance of 0.75³² = 0.0001005.
    const incident = 'ooox'.repeat(5);
    expect([32, 33].map((count) => stateOf(incident + 'o'.repeat(count)))).toEqual(['unknown', 'recovered']);
  });

  it('is judged by the last phase of its incident', () => {
    expect(stateOf('x'.repeat(100) + `${'o'.repeat(19)}x`.repeat(8) + 'o'.repeat(25))).toBe('failing');
  });

  it.each([0.1, 0.25, 0.5])(
    'is cleared in under 1 of 100 runs of 90 requests while %d of it fail',
    async (share) => {
      const draws = await fc.sample(fc.noBias(fc.nat(999)), { seed: 1, numRuns: 90 * 300 });
      const text = draws.map((draw) => (draw < 1000 * share ? 'x' : 'o')).join('');
      const cleared = text.match(/.{90}/g)?.filter((run) => stateOf(run) === 'recovered');
      expect(cleared?.length).toBeLessThan(3);
    },
  );
});

describe('errors', () => {
  /** 300 intervals of 30 requests, with errors at random times. */
  function seriesWith(share: number, random: () => number): Series {
    const harmed = Array<number>(300).fill(0);
    for (let i = 0; i < 9000; i++) if (random() < share) harmed[Math.floor(i / 30)]++;
    return { sent: harmed.map(() => 30), harmed };
  }
  const countUnaffected = (share: number, usual: number): number => {
    const streams = createStreams();
    const offset = streamOffset(streams, 1, 'errors');
    const random = (): number => nextUniform(streams.words, offset);
    const states = Array.from(
      { length: 500 },
      () => judgeErrors(seriesWith(share, random), seriesWith(usual, random), DURING_FAULT, 1).state,
    );
    return states.filter((state) => state === 'unaffected').length;
  };

  it('count from the first beside a baseline without any, unless strays are allowed', () => {
    const [errors, baseline] = [seriesOf(`${'o'.repeat(999)}x`), seriesOf('o'.repeat(1000))];
    expect([0, 1].map((strays) => judgeErrors(errors, baseline, DURING_FAULT, strays).state)).toEqual([
      'failing',
      'unaffected',
    ]);
  });

  it.each([20, 100, 500])('are overlooked in at most 1 of 100 runs when one request in %d fails', (oneIn) => {
    expect(countUnaffected(1 / oneIn, 0)).toBeLessThanOrEqual(5);
  });

  it.each([0.0001, 0.0003, 0.001, 0.01])(
    'at a usual rate of %d are an incident in at most 2 of 100 runs',
    (share) => {
      expect(countUnaffected(share, share)).toBeGreaterThanOrEqual(490);
    },
  );
});

describe('a backlog', () => {
  const lengths = (at: (i: number) => number): number[] =>
    Array.from({ length: 400 }, (_, i) => Math.floor(at(i)));

  it('grows at any rate, also under the traffic of a healthy consumer', () => {
    expect(
      growthOf(
        lengths((i) => i / 20),
        [0],
      ),
    ).toBeCloseTo(1 / 20, 2);
    expect(
      growthOf(
        lengths((i) => i / 20 + (i % 3)),
        [0, 2],
      ),
    ).toBeCloseTo(1 / 20, 2);
  });

  it('does not grow while it drains, levels off or comes and goes', () => {
    for (const at of [
      (i: number) => 500 - i,
      (i: number) => Math.min(i, 50) + (i % 7),
      (i: number) => i % 90,
    ])
      expect(growthOf(lengths(at), [0])).toBe(0);
  });

  it('grows when its only two messages stay, but not when two of a hundred do', () => {
    const two = lengths((i) => Math.min(2, i / 30));
    expect([growthOf(two, [0], 2), growthOf(two, [0], 100)]).toEqual([2 / 400, 0]);
  });

  it('has not drained while a single message is stuck', () => {
    expect([hasDrained([3, 1, 2], [0, 0]), hasDrained([3, 0, 2], [0, 0])]).toEqual([false, true]);
  });
});
