/** Results that this lab must show, with exact numbers. The tests of every lab come first. */
import { describe, expect, it } from 'vitest';
import { US_PER_S } from '../../kernel/shared/time';
import { showJourneys } from '../../run/trace/journeys';
import { runViewOf } from '../../run/metrics/view';
import { testLab } from '../testing/every-lab';
import { sharedRun } from '../testing/experiments';
import { experimentOf, runFor } from '../testing/runs';
import { lab } from './lab';

await testLab('sync-vs-async');

/** Runs take long on a busy machine. */
const BUSY = { timeout: 120_000 };
const EVEN = { 'sync.arrivals': 'even', 'async.arrivals': 'even', 'steps.serviceShape': 'constant' };

const resultOf = (id: string, beside = false) => runViewOf(sharedRun(lab, experimentOf(lab, id), beside));

describe('two clocks', BUSY, () => {
  it('stop together in the chain; the queue answers sooner and is done later', () => {
    const run = runViewOf(runFor(lab, 10, { knobs: EVEN }));
    // Ten ways of 60 ms, 10 ms in chain, and 20 ms in each step.
    expect(run.mean('sync.answeredMs')).toBeCloseTo(690, 0);
    expect(run.mean('sync.doneMs')).toBeCloseTo(690, 0);
    // Four ways, and 5 ms each in desk and queue.
    expect(run.mean('async.answeredMs')).toBeCloseTo(250, 0);
    expect(run.mean('async.doneMs')).toBeCloseTo(820, 0);
  });

  it('are both in the journey of an order, whose answer waits for no step', () => {
    const { recent, journey } = showJourneys(runFor(lab, 5), { which: 'slowest', client: 'async' });
    expect(recent.every(({ startedUs, endedUs }) => endedUs - startedUs === 250_000)).toBe(true);
    const hops = journey?.hops ?? [];
    expect(hops.map(({ to }) => to).join(' ')).toBe('desk queue worker pay stock ship mail desk');
    expect(hops.filter(({ critical }) => critical.length > 0).map(({ to }) => to)).toEqual(['desk', 'queue']);
  });
});

describe('a chain', BUSY, () => {
  it('is as available as the product of its steps: four at 95 % give 81.5 %', () => {
    const knobs = { 'steps.failureRatio': 0.05, 'sync.ratePerSec': 200, 'async.ratePerSec': 0 };
    const run = runViewOf(runFor(lab, 50, { knobs }));
    const [done, failed] = [run.count('sync.done'), run.count('sync.failures')];
    // Three standard errors of 10,000 orders.
    expect(Math.abs(done / (done + failed) - 0.95 ** 4)).toBeLessThan(0.012);
  });

  it('holds rate × time in threads: 50 a second × 2 s are 100', () => {
    const [slow, instant] = [2000, 0].map((ms) => {
      const knobs = { ...experimentOf(lab, 'slow-stock').knobs, ...EVEN, 'stock.serviceTimeMs': ms };
      return runViewOf(runFor(lab, 10, { knobs })).mean('chain.busyWorkers', 5, 10);
    });
    expect(slow - instant).toBeCloseTo(100, 3);
  });

  it('with 50 threads refuses orders that need no stock, which otherwise never reach stock', () => {
    const [small, large] = [resultOf('small-pool'), resultOf('small-pool', true)];
    expect(small.count('sync.failuresWithoutPart')).toBeGreaterThan(100);
    expect(small.count('sync.failures')).toBe(small.count('sync.requests.rejected'));
    expect(large.count('sync.failures')).toBe(0);
    const knobs = { 'sync.withoutRatio': 1, 'async.ratePerSec': 0 };
    const run = runViewOf(runFor(lab, 5, { knobs, inputs: ['0s crash stock'] }));
    expect(run.count('sync.failures')).toBe(0);
    expect(run.count('sync.done')).toBeGreaterThan(30);
  });
});

describe('an outage', BUSY, () => {
  it('of stock for 60 s fails all orders of the chain, and none of the queue', () => {
    const run = resultOf('stock-down');
    expect(run.count('sync.done', 6, 65)).toBe(0);
    expect(run.count('sync.failures')).toBeGreaterThan(500);
    expect(run.count('async.failures')).toBe(0);
    expect(run.count('queue.deaths')).toBe(0);
  });

  it('GT KF-6: 60 s at 100 a second leave 6000 orders, which are done 120 s later at 150 a second', () => {
    const knobs = {
      ...EVEN,
      'sync.ratePerSec': 0,
      'async.ratePerSec': 100,
      'async.pollMs': 60_000,
      'queue.visibilityTimeoutMs': 120_000,
      'worker.workers': 200,
      // Five calls hold a connection for 680 ms: 102 connections do 150 orders a second.
      'worker.connections': 102,
      'worker.downstreamTimeoutMs': 200,
      'worker.retryAttempts': 1000,
    };
    const session = runFor(lab, 65, { knobs, inputs: ['5s..65s crash stock'] });
    const openAtEnd = runViewOf(session).mean('desk.open', 64.9, 65);
    session.advance(190 * US_PER_S);
    const run = runViewOf(session);
    const usual = run.mean('desk.open', 3, 5);
    const lagAt = (sec: number): number => run.mean('desk.open', sec - 1, sec) - usual;
    // The 200 threads go on together after the outage, so orders end in waves.
    expect(Math.abs(run.count('desk.ended', 80, 170) - 150 * 90)).toBeLessThan(200);
    // Orders that had passed stock at the crash still end.
    expect(Math.abs(openAtEnd - usual - 6000)).toBeLessThan(usual);
    const caughtUpSec = Array.from({ length: 125 }, (_, i) => 66 + i).find((sec) => lagAt(sec) < 1) ?? NaN;
    expect(Math.abs(caughtUpSec - 65 - 120)).toBeLessThanOrEqual(2);
    expect(run.count('async.failures')).toBe(0);
  });

  it('of the queue fails all of its orders and none of the chain, unless an outbox holds them', () => {
    const [bare, withOutbox] = [resultOf('queue-down'), resultOf('queue-down', true)];
    expect(bare.count('async.accepted', 5.2, 15)).toBe(0);
    expect(bare.count('async.failures')).toBeGreaterThan(80);
    expect(bare.count('sync.failures')).toBe(0);
    expect(withOutbox.count('errorsPerSec')).toBe(0);
    expect(withOutbox.mean('desk.outbox', 14.9, 15)).toBeGreaterThan(80);
    expect(withOutbox.mean('desk.outbox', 20, 30)).toBeLessThan(2);
  });

  it('of a desk loses nothing of its outbox, and a full outbox refuses orders', () => {
    const knobs = { 'desk.outbox': true, 'desk.outboxCapacity': 20 };
    const inputs = ['1s..8s crash queue', '6s..7s crash desk', '9s spike async 0x 30s'];
    const run = runViewOf(runFor(lab, 25, { knobs, inputs }));
    expect(run.count('async.requests.rejected')).toBeGreaterThan(0);
    expect(run.count('async.done')).toBe(run.count('async.accepted'));
    expect(run.held('accepted-ends')).toBe(true);
  });
});

describe('an accepted order', BUSY, () => {
  it('that is declined is told after a good answer, and reaches no later step', () => {
    const inputs = ['20s spike sync 0x 20s', '20s spike async 0x 20s'];
    const run = runViewOf(runFor(lab, 25, { knobs: { 'pay.declineRatio': 0.1 }, inputs }));
    const [atOnce, later] = [run.count('sync.declinedAtOnce'), run.count('async.declinedLater')];
    expect(Math.min(atOnce, later)).toBeGreaterThan(10);
    expect(run.count('sync.declinedLater') + run.count('async.declinedAtOnce')).toBe(0);
    expect(run.count('async.done') + later).toBe(run.count('async.accepted'));
    expect(run.count('pay.requests.arrived') - run.count('stock.requests.arrived')).toBe(atOnce + later);
  });

  it('that fails too often is on the list of dead messages, and a redrive completes it', () => {
    const knobs = { 'worker.retry': false, 'queue.maxAttempts': 1 };
    const inputs = ['2s..6s crash stock', '6s spike async 0x 30s', '10s do queue redrive'];
    const run = runViewOf(runFor(lab, 25, { knobs, inputs }));
    expect(run.count('queue.deaths')).toBeGreaterThan(10);
    expect(run.mean('desk.open', 9, 10)).toBe(run.count('queue.deaths'));
    expect(run.count('async.done')).toBe(run.count('async.accepted'));
    expect(run.held('accepted-ends')).toBe(true);
  });

  it('survives a crash of the worker, unless the queue delivers at most once', () => {
    const inputs = ['2s..4s crash worker'];
    const held = ['atLeastOnce', 'atMostOnce'].map((delivery) =>
      runViewOf(runFor(lab, 16, { knobs: { 'queue.delivery': delivery }, inputs })).held('accepted-ends'),
    );
    expect(held).toEqual([true, false]);
  });

  it('is forgotten after a time, by the desk and by its client', () => {
    const knobs = { 'desk.keepSec': 3, 'async.patienceSec': 2, 'async.arrivals': 'even' };
    const run = runViewOf(runFor(lab, 15, { knobs, inputs: ['0s crash worker'] }));
    expect(run.mean('desk.open', 10, 15)).toBe(30);
    expect(run.count('async.neverHeardOf')).toBeGreaterThan(100);
  });
});
