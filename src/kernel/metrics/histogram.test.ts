// @quick
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  addClosed,
  addHistogram,
  bucketMiddle,
  bucketOf,
  closeHistograms,
  createHistogram,
  meanOf,
  mergeClosed,
  quantile,
  record,
  resetHistogram,
  type Histogram,
} from './histogram';

/** Half a bucket's width, relative to its lower edge at worst. */
const BOUND = 1 / 128;
const LEAST = 2 ** -20;
const GREATEST = 2 ** 44;

function histogramOf(values: readonly number[]): Histogram {
  const h = createHistogram();
  for (const value of values) record(h, value);
  return h;
}

/** The content of a histogram without its capacity: buckets in use with their counts. */
function contentOf({ base, counts, count, sum, min, max }: Histogram): unknown {
  const used = [...counts.entries()].filter(([, samples]) => samples > 0);
  return { buckets: used.map(([i, samples]) => [base + i, samples]), count, sum, min, max };
}

/** The nearest-rank quantile of a list; the share is given in thousandths. */
function exactQuantile(values: readonly number[], perMille: number): number {
  const sorted = values.toSorted((a, b) => a - b);
  return sorted[Math.max(1, Math.ceil((perMille * sorted.length) / 1000)) - 1];
}

const inRange = fc.double({ min: -19.9, max: 43.9, noNaN: true }).map((power) => 2 ** power);
const samples = fc.array(inRange, { minLength: 1, maxLength: 300, size: 'max' });

describe('buckets', () => {
  it('have middles less than 1 % from any value in range', () => {
    for (let power = -19.97; power < 44; power += 0.001) {
      const value = 2 ** power;
      expect(Math.abs(bucketMiddle(bucketOf(value)) / value - 1)).toBeLessThanOrEqual(BOUND);
    }
  });

  it('ascend with the values, 64 to a doubling', () => {
    expect(bucketOf(2) - bucketOf(1)).toBe(64);
    expect(bucketOf(1.999999)).toBe(bucketOf(2) - 1);
    expect(bucketOf(1 + 1 / 64)).toBe(bucketOf(1) + 1);
    for (let bucket = 1; bucket < bucketOf(GREATEST); bucket++) {
      expect(bucketOf(bucketMiddle(bucket))).toBe(bucket);
      expect(bucketMiddle(bucket)).toBeGreaterThan(bucketMiddle(bucket - 1));
    }
  });

  it('take all that is too small into the lowest and all that is too large into the highest', () => {
    for (const value of [0, -0, -5, -Infinity, Number.MIN_VALUE, LEAST / 2, LEAST])
      expect(bucketOf(value)).toBe(0);
    const highest = bucketOf(GREATEST);
    expect(highest).toBe(64 * 64 - 1);
    for (const value of [GREATEST * 0.999, GREATEST * 7, Number.MAX_VALUE, Infinity]) {
      expect(bucketOf(value)).toBe(highest);
    }
  });
});

describe('histogram', () => {
  it('gives nearest-rank quantiles within the bound', async () => {
    await fc.assert(
      fc.property(samples, (values) => {
        const h = histogramOf(values);
        for (const perMille of [0, 10, 250, 500, 900, 950, 990, 999, 1000]) {
          const exact = exactQuantile(values, perMille);
          expect(Math.abs(quantile(h, perMille / 1000) / exact - 1)).toBeLessThanOrEqual(BOUND);
        }
      }),
    );
  });

  it('takes the rank from the decimal share that is meant', () => {
    const h = histogramOf(Array.from({ length: 100 }, (_, i) => i + 1));
    // As doubles, .07 × 100 and .55 × 100 come out just above 7 and 55.
    for (let percent = 1; percent <= 100; percent++) {
      expect(Math.abs(quantile(h, percent / 100) / percent - 1)).toBeLessThanOrEqual(BOUND);
    }
  });

  it('never gives a quantile outside what was seen', () => {
    expect([0, 0.5, 1].map((q) => quantile(histogramOf([7]), q))).toEqual([7, 7, 7]);
    const h = histogramOf([10, 10.01]);
    expect(quantile(h, 0)).toBeGreaterThanOrEqual(10);
    expect(quantile(h, 1)).toBeLessThanOrEqual(10.01);
  });

  it('keeps count, sum, mean, least and greatest exactly', () => {
    const h = histogramOf([4, 1, 0.5, 2.5]);
    expect(h).toMatchObject({ count: 4, sum: 8, min: 0.5, max: 4 });
    expect(meanOf(h)).toBe(2);
  });

  it('holds extremes and quantities that are no time at all', () => {
    const h = histogramOf([0, 0, 0, 1e20, -3]);
    expect(quantile(h, 0.5)).toBe(0);
    expect(h).toMatchObject({ count: 5, min: -3, max: 1e20 });
    expect(contentOf(h)).toMatchObject({
      buckets: [
        [0, 4],
        [4095, 1],
      ],
    });
  });

  it('does not count what is no number', () => {
    const h = histogramOf([NaN, 3, NaN]);
    expect(contentOf(h)).toEqual(contentOf(histogramOf([3])));
  });

  it('says NaN when it is empty', () => {
    const h = createHistogram();
    expect([quantile(h, 0.5), meanOf(h), h.count]).toEqual([NaN, NaN, 0]);
    expect(closeHistograms([h])).toEqual([]);
  });

  it('is as new after a reset', () => {
    const h = histogramOf([5, 5000]);
    resetHistogram(h);
    expect(contentOf(h)).toEqual(contentOf(createHistogram()));
    record(h, 3);
    expect(contentOf(h)).toEqual(contentOf(histogramOf([3])));
  });

  it('adds what another holds', async () => {
    await fc.assert(
      fc.property(samples, samples, (a, b) => {
        const sum = histogramOf(a);
        addHistogram(sum, histogramOf(b));
        addHistogram(sum, createHistogram());
        expectAlike(sum, histogramOf([...a, ...b]));
      }),
      { numRuns: 50 },
    );
  });
});

/** Compares two histograms, except for rounding: the order in which the sum was added up may differ. */
function expectAlike(one: Histogram, other: Histogram): void {
  expect(contentOf({ ...one, sum: 0 })).toEqual(contentOf({ ...other, sum: 0 }));
  expect(Math.abs(one.sum - other.sum)).toBeLessThanOrEqual(1e-12 * other.sum);
}

describe('closed histograms', () => {
  /** Some histograms side by side, some of them empty. */
  const rows = fc.array(fc.oneof(fc.constant([]), samples), { maxLength: 5 });
  const openAt = (closed: ReturnType<typeof closeHistograms>, place: number): Histogram => {
    const h = createHistogram();
    addClosed(h, closed, place);
    return h;
  };

  it('open again to what they were, each at its place', async () => {
    await fc.assert(
      fc.property(rows, (lists) => {
        const closed = closeHistograms(lists.map(histogramOf));
        for (const [place, values] of lists.entries()) {
          const opened = openAt(closed, place);
          expect(contentOf(opened)).toEqual(contentOf(histogramOf(values)));
          for (const q of [0, 0.5, 0.99, 1])
            expect(quantile(opened, q)).toBe(quantile(histogramOf(values), q));
        }
        expect(openAt(closed, lists.length).count).toBe(0);
      }),
      { numRuns: 50 },
    );
  });

  it('merge, place by place, to those of all samples', async () => {
    await fc.assert(
      fc.property(rows, rows, (a, b) => {
        const merged = mergeClosed(closeHistograms(a.map(histogramOf)), closeHistograms(b.map(histogramOf)));
        for (let place = 0; place < 5; place++) {
          const all = [...(a.at(place) ?? []), ...(b.at(place) ?? [])];
          expectAlike(openAt(merged, place), histogramOf(all));
        }
      }),
      { numRuns: 50 },
    );
  });

  it('take no room for what is empty, and do not change with the open ones', () => {
    const h = histogramOf([1, 1000, 1, 2]);
    const closed = closeHistograms([createHistogram(), h, createHistogram()]);
    // Six numbers for the histogram, and one for each bucket in use.
    expect(closed).toHaveLength(6 + 3);
    const before = [...closed];
    record(h, 1);
    closeHistograms([h]);
    expect(closed).toEqual(before);
  });
});
