import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type Series } from '../../../run/recovery/requests';
import { findIncidentSpan } from './episodes';

const NOISE = 0.002;
const TOLERATED = NOISE + 0.005;
const SEEDS = 40;

/** 30 s of requests at a rate, each of which fails with the probability of its time. */
async function seriesOf(perSec: number, seed: number, shareAt: (sec: number) => number): Promise<Series> {
  const sent = Array.from({ length: 300 }, () => perSec / 10);
  const draws = await fc.sample(fc.noBias(fc.nat(999_999)), {
    seed,
    numRuns: perSec > 100 ? 300 : 30 * perSec,
  });
  const harmed = sent.map((count, i) => {
    const share = Math.max(NOISE, shareAt(i / 10));
    // A large count varies evenly by twice its standard deviation.
    if (perSec > 100)
      return Math.round(count * share + (draws[i] / 250_000 - 2) * Math.sqrt(count * share * (1 - share)));
    return draws.slice(i * count, (i + 1) * count).filter((draw) => draw < share * 1e6).length;
  });
  return { sent, harmed };
}

const spansOf = (perSec: number, shareAt: (sec: number) => number) =>
  Promise.all(
    Array.from({ length: SEEDS }, async (_, seed) =>
      findIncidentSpan(
        await seriesOf(perSec, seed, shareAt),
        await seriesOf(perSec, SEEDS + seed, () => 0),
        TOLERATED,
      ),
    ),
  );

describe.each([
  { perSec: 10, wrongRuns: 2, offBy: 3 },
  { perSec: 10_000, wrongRuns: 0, offBy: 0 },
])('at $perSec req/s', ({ perSec, wrongRuns, offBy }) => {
  const wrong = async (
    shareAt: (sec: number) => number,
    isRight: (to: number, hasRecovered: boolean) => boolean,
  ) => (await spansOf(perSec, shareAt)).filter(({ to, hasRecovered }) => !isRight(to, hasRecovered)).length;

  it('noise is no incident', async () => {
    expect(
      await wrong(
        () => 0,
        (to) => to === 0,
      ),
    ).toBeLessThanOrEqual(wrongRuns);
  });

  it.each([1, 3, 12, 24])('an outage of %d s ends then', async (length) => {
    const isRight = (to: number, hasRecovered: boolean) =>
      hasRecovered && Math.abs(to - 10 * length) <= offBy;
    expect(await wrong((sec) => Number(sec < length), isRight)).toBeLessThanOrEqual(wrongRuns);
  });

  it.each<[string, (sec: number) => number]>([
    ['a fifth of the requests after a failover', (sec) => (sec < 3 ? 1 : 0.2)],
    ['a burst every 5 s', (sec) => Number(sec % 5 < 0.6)],
    [
      'bursts at growing intervals',
      (sec) => Number([0, 5, 15].some((from) => sec >= from && sec < from + 1)),
    ],
    ['a queue that overflows after 26 s', (sec) => Number(sec >= 26)],
  ])('%s is no recovery', async (_, shareAt) => {
    expect(await wrong(shareAt, (_to, hasRecovered) => !hasRecovered)).toBeLessThanOrEqual(wrongRuns);
  });
});

it('flapping within the tolerated share does not prolong an incident', async () => {
  // 10 % of a tenth of a second, every 5 s from the recovery on, are 0.2 %.
  const spans = await spansOf(10_000, (sec) => (sec < 3 ? 1 : Math.round(10 * sec) % 50 === 29 ? 0.1 : 0));
  expect(new Set(spans.map(({ to, hasRecovered }) => hasRecovered && to))).toEqual(new Set([30]));
});
