// @quick
import { describe, expect, it } from 'vitest';
import { countRequest, createCounts, type Counts } from './buckets';
import { formatTraceparent, idOf, traceIdFraction, parseTraceparent } from './context';
import {
  addSample,
  bucketQuantile,
  burnOf,
  isBurning,
  sampleAtTail,
  rowsOf,
  type Series,
  type Span,
} from './index';
import { increaseSince } from './series';
import { logRequest, type LogRecord } from './logs';

const TRACE = '4bf92f3577b34da6a3ce929d0e0e4736';
const PARENT = '00f067aa0ba902b7';

describe('context', () => {
  it('[TM1] reads and writes the examples of the recommendation', () => {
    for (const [flags, isSampled] of [
      ['01', true],
      ['00', false],
    ] as const) {
      const context = { traceId: TRACE, parentId: PARENT, isSampled };
      expect(parseTraceparent(`00-${TRACE}-${PARENT}-${flags}`)).toEqual(context);
      expect(formatTraceparent(context)).toBe(`00-${TRACE}-${PARENT}-${flags}`);
    }
  });

  it.each([
    '',
    `ff-${TRACE}-${PARENT}-01`,
    `00-${'0'.repeat(32)}-${PARENT}-01`,
    `00-${TRACE}-${'0'.repeat(16)}-01`,
    `00-${TRACE.toUpperCase()}-${PARENT}-01`,
    `00-${TRACE}-${PARENT}-1`,
    `00-${TRACE}-${PARENT}-01-more`,
    `01-${TRACE}-${PARENT}-01more`,
  ])('[TM1] ignores "%s"', (header) => {
    expect(parseTraceparent(header)).toBeNull();
  });

  it('[TM2] reads a higher version, and only the lowest flag', () => {
    expect(parseTraceparent(`cc-${TRACE}-${PARENT}-09-more`)?.isSampled).toBe(true);
    expect(parseTraceparent(`00-${TRACE}-${PARENT}-08`)?.isSampled).toBe(false);
  });

  it('[TM4] makes different ids, of which a share is sampled', () => {
    const ids = Array.from({ length: 20_000 }, (_, i) => idOf(32, i % 7, i));
    expect(new Set(ids).size).toBe(ids.length);
    expect(ids.filter((id) => traceIdFraction(id) < 0.1).length / ids.length).toBeCloseTo(0.1, 2);
    expect([0, 1].map((ratio) => ids.filter((id) => traceIdFraction(id) < ratio).length)).toEqual([
      0,
      ids.length,
    ]);
  });
});

function countsOf(timesMs: readonly number[]): Counts {
  const counts = createCounts();
  for (const ms of timesMs) countRequest(counts, ms, false);
  return counts;
}

describe('buckets', () => {
  it('[TM9] include their bound and all below it', () => {
    expect(countsOf([100, 100.1, 250, 20_000]).buckets.slice(0, 4)).toEqual([1, 2, 3, 3]);
  });

  it('[TM10] give quantiles by the rules of Prometheus', () => {
    expect(bucketQuantile(countsOf([1, 1]), 0.5)).toBe(50);
    expect(bucketQuantile(countsOf([1, 210, 210, 210]), 0.5)).toBeCloseTo(233.33, 2);
    expect(bucketQuantile(countsOf([1, 60_000]), 0.99)).toBe(10_000);
    expect(bucketQuantile(countsOf([]), 0.5)).toBeNaN();
  });

  it('[TM10] give the special values of histogram_quantile', () => {
    const quantiles = [-0.1, 0, 1, 1.1, NaN].map((q) => bucketQuantile(countsOf([1, 210]), q));
    expect(quantiles).toEqual([-Infinity, 0, 300, Infinity, NaN]);
    expect(bucketQuantile(countsOf([210]), 0)).toBeNaN();
  });
});

describe('series', () => {
  const counted = (requests: number, errors = 0): Counts => ({ requests, errors, buckets: [] });

  it('[TM11] go on over a reset, and ignore a sample that comes late', () => {
    const series: Series = [];
    for (const [atUs, requests] of [
      [1, 10],
      [3, 30],
      [2, 20],
      [4, 5],
    ])
      addSample(series, atUs, counted(requests), 10);
    expect(increaseSince(series, 0)).toMatchObject({ requests: 25, overUs: 3 });
  });

  it('[TM12] keep what the longest window needs, and have nothing after their last sample', () => {
    const series: Series = [];
    for (let atUs = 0; atUs <= 100; atUs++) addSample(series, atUs, counted(atUs), 10);
    expect(series).toHaveLength(11);
    expect([90, 97.5, 101].map((us) => increaseSince(series, us).requests)).toEqual([10, 3, 0]);
  });

  it.each([0.025, 0.1, 1])('[TM13] [TM14] fire and end an alert on time, with %d errors', (ratio) => {
    const rule = { allowedRatio: 0.001, limit: 14.4, windowUs: 3600 };
    const series: Series = [];
    const firing: number[] = [];
    for (let at = 0; at < 9000; at++) {
      addSample(series, at, counted(at, ratio * Math.min(4000, Math.max(0, at - 4000))), rule.windowUs);
      if (isBurning(burnOf([series], rule, at), rule)) firing.push(at);
    }
    expect(Math.abs(firing[0] - 4000 - (0.0144 * 3600) / ratio)).toBeLessThanOrEqual(1);
    expect(Math.abs(Math.max(...firing) - 8000 - 300 * (1 - 0.0144 / ratio))).toBeLessThanOrEqual(1);
  });
});

describe('spans', () => {
  const span = (service: string, fromUs: number, toUs: number, more: Partial<Span> = {}): Span => ({
    $shared: true,
    traceId: TRACE,
    id: service,
    parentId: `to ${service}`,
    service,
    request: 1,
    fromUs,
    begunUs: fromUs,
    toUs,
    error: '',
    calls: [],
    log: '',
    ...more,
  });
  const call = (to: string, fromUs: number, toUs: number) =>
    ({ $shared: true, id: `to ${to}`, to, fromUs, toUs, error: '' }) as const;

  it('[TM5] are kept for an error, for slowness, or by chance', () => {
    const rule = { slowUs: 100, keepRatio: 0 };
    const traces = [
      [span('a', 0, 99)],
      [span('a', 0, 100)],
      [span('a', 0, 1), span('b', 0, 1, { error: 'failed' })],
    ];
    expect(traces.map((spans) => sampleAtTail(TRACE, spans, rule))).toEqual([false, true, true]);
    expect(sampleAtTail(TRACE, traces[0], { ...rule, keepRatio: 1 })).toBe(true);
  });

  it('[TM6] [TM7] [TM8] form a tree with own times, silent callees and further roots', () => {
    const root = span('a', 0, 100, { parentId: '', calls: [call('b', 10, 40), call('c', 40, 95)] });
    const rows = rowsOf([span('b', 15, 35), span('d', 50, 60), root]);
    const told = rows.map(({ service, depth, own }) => [
      service,
      depth,
      own.map(({ fromUs, toUs }) => toUs - fromUs),
    ]);
    expect(told).toEqual([
      ['a', 0, [10, 5]],
      ['b', 1, [20]],
      ['c', 1, [55]],
      ['d', 0, [10]],
    ]);
    expect(rows[2].span).toBeNull();
  });
});

it('[TM15] [TM16] a log keeps the newest records, each with its severity', () => {
  const log: LogRecord[] = [];
  for (const [timeUs, error] of ['', 'failed', ''].entries())
    logRequest(log, { timeUs, error, traceId: 'a', durationMs: 1, failedCall: '' }, 2);
  expect(log.map(({ timeUs, severity }) => `${timeUs} ${severity}`)).toEqual(['1 ERROR', '2 INFO']);
});
