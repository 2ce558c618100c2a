import { describe, expect, it } from 'vitest';
import { loadDetails } from '../../nodes/details';
import type { Waits } from '../../nodes/serving/details/tries';
import { viewOfDetails } from '../../run/cards/details';
import type { Figure } from '../../scenario/lab/lesson';
import { openLab } from '../testing/open-lab';
import { playVariant } from '../testing/variants';
import { lesson } from './lesson';
import { variants } from './variants';

const { lab } = await openLab('retries');
await loadDetails(lab.scenario.nodes.map(({ kind }) => kind));

const IDS = variants.list.map(({ id }) => id);
const FLAKY = '0s set api.failureRatio 0.3';
const OUTAGE = '0s..1.2s set api.failureRatio 1';

describe.each([1, 2, 3])('the retry policies with seed %i', (seed) => {
  const measure = (id: string, inputs: readonly string[], figure: Partial<Figure> = { toSec: 5 }): number =>
    playVariant(lab, lesson, id, { seed, fault: { inputs }, figure }).value;

  it('recover from a stall only with a budget or without retries', () => {
    const recovered = IDS.filter((id) => measure(id, lesson.break.inputs, { fromSec: 11 }) === 0);
    expect(recovered).toEqual(['retry-budget', 'no-retries']);
  });

  it('hide fewer random errors with a budget, and the fewest without retries', () => {
    const [immediate, budget, none] = ['immediate', 'retry-budget', 'no-retries'].map((id) =>
      measure(id, [FLAKY]),
    );
    expect(immediate).toBeLessThan(budget);
    expect(budget).toBeLessThan(none);
  });

  it('outlast a short outage only with the whole backoff, which makes users wait longer', () => {
    expect(IDS.filter((id) => measure(id, [OUTAGE]) === 0)).toEqual(['exponential-backoff']);
    const latency = (id: string): number =>
      measure(id, [FLAKY], { metric: 'responseTimeMs', stat: 'mean', toSec: 5 });
    expect(latency('immediate')).toBeLessThan(latency('exponential-backoff'));
  });
});

describe('the drawn waits', () => {
  function drawn(id: string, inputs: readonly string[]): Waits['retries'] {
    const { session } = playVariant(lab, lesson, id, { fault: { inputs }, figure: { toSec: 5 } });
    const { cards } = viewOfDetails(session, { cards: [{ id: 'clients', shows: ['backoff'] }], names: {} });
    return (cards.clients?.widgets ?? []).flatMap((one) =>
      one.is === 'attempts' && one.form === 'waits' ? one.retries : [],
    );
  }

  it.each([OUTAGE, ...lesson.break.inputs])('double without jitter after %s', (fault) => {
    const waits = drawn('exponential-backoff', [fault]).map(({ minUs, maxUs, samplesUs }) => [
      minUs,
      maxUs,
      ...new Set(samplesUs),
    ]);
    expect(waits).toEqual([
      [5e5, 5e5, 5e5],
      [1e6, 1e6, 1e6],
    ]);
  });

  it.each(['fullJitter', 'equalJitter', 'decorrelatedJitter'])(
    'scatter within their range after a live switch to %s',
    (backoff) => {
      const retries = drawn('exponential-backoff', [`0s set clients.retryBackoff ${backoff}`, OUTAGE]);
      expect(retries).toHaveLength(2);
      for (const { minUs, maxUs, samplesUs } of retries) {
        expect(new Set(samplesUs).size).toBeGreaterThan(2);
        expect(samplesUs.filter((us) => us < minUs || us > maxUs)).toEqual([]);
      }
    },
  );

  it('keep nothing of the previous policy', () => {
    const switched = drawn('backoff-with-jitter', [OUTAGE, '4s set clients.retryBackoff exponential']);
    expect(switched.map(({ samplesUs }) => samplesUs)).toEqual([[], []]);
    expect(drawn('backoff-with-jitter', [OUTAGE, '4s set clients.retry false'])).toEqual([]);
  });
});
