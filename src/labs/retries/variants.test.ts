import { describe, expect, it } from 'vitest';
import { loadDetails } from '../../nodes/details';
import type { Waits } from '../../nodes/display/details/tries';
import { viewOfDetails } from '../../run/cards/details';
import type { Figure } from '../../scenario/lab/lesson';
import { openLab } from '../testing/open-lab';
import { playVariant } from '../testing/variants';
import { lesson } from './lesson';
import { variants } from './variants';

const { lab } = await openLab('retries');
await loadDetails(lab.scenario.nodes.map(({ kind }) => kind));

const IDS = variants.list.map(({ id }) => id);
const OUTAGE = '0s..1.2s set api.failureRatio 1';

describe.each([1, 2, 3])('the retry policies with seed %i', (seed) => {
  const measure = (id: string, inputs: readonly string[], figure: Partial<Figure>): number =>
    playVariant(lab, lesson, id, { seed, fault: { inputs }, figure }).value;

  it('recover from a stall only with a budget or without retries', () => {
    const recovered = IDS.filter((id) => measure(id, lesson.break.inputs, { fromSec: 11 }) === 0);
    expect(recovered).toEqual(['retry-budget', 'jitter-and-budget', 'no-retries']);
  });

  it('make users wait longer with backoff', () => {
    const latency = (id: string): number =>
      measure(id, ['0s set api.failureRatio 0.3'], { metric: 'responseTimeMs', stat: 'mean', toSec: 5 });
    expect(latency('immediate')).toBeLessThan(latency('exponential-backoff'));
    expect(latency('retry-budget')).toBeLessThan(latency('jitter-and-budget'));
  });
});

describe('the drawn waits', () => {
  function drawn(id: string, inputs: readonly string[], toSec = 5): Waits['retries'] {
    const { session } = playVariant(lab, lesson, id, { fault: { inputs }, figure: { toSec } });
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
      // A wait is sampled only once the longest one could have ended: 4.5 s for the second decorrelated one.
      const retries = drawn(
        'exponential-backoff',
        [`0s set clients.retryBackoff ${backoff}`, '0s set api.failureRatio 1'],
        8,
      );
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
